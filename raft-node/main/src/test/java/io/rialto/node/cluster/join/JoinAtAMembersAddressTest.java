package io.rialto.node.cluster.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.rialto.node.FreePorts;
import io.rialto.node.cluster.bootstrap.JoinRecord;
import io.rialto.node.directory.Identity;
import io.rialto.node.main.NodeMain;
import io.rialto.node.member.Member;
import io.rialto.node.process.ExitCode;
import io.rialto.proto.cluster.IntroduceRequest;
import io.rialto.proto.cluster.Introduction;
import io.rialto.proto.cluster.MembershipGrpc;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** A member that joined is started without its volume. */
@Tag("P1")
class JoinAtAMembersAddressTest {
  private static final List<Member> MEMBERS =
      Member.parseAll("n1=127.0.0.1:7101/127.0.0.1:7001,n3=127.0.0.1:7103/127.0.0.1:7003");

  @TempDir Path directory;

  private void check(String address) throws Exception {
    Member self = Member.parseAll("n4=" + address).get(0);
    JoinAddressCheck.refuseIfAtAMembersAddress(
        directory, new JoinRecord("c", self, MEMBERS, List.of(), List.of(), false));
  }

  @Test
  void theNodeExitsWith20AndWritesNothing() throws Exception {
    // The port is taken, so a node that went on would exit with another code.
    Introduction.Builder told = Introduction.newBuilder().setClusterId("c");
    Server member =
        NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
            .addService(
                new MembershipGrpc.MembershipImplBase() {
                  @Override
                  public void introduce(
                      IntroduceRequest request, StreamObserver<Introduction> replies) {
                    replies.onNext(told.build());
                    replies.onCompleted();
                  }
                })
            .build()
            .start();
    try {
      String endpoint = "127.0.0.1:" + member.getPort();
      String address = endpoint + "/127.0.0.1:" + FreePorts.next();
      told.addMembers(MemberProtos.of(Member.parseAll("n3=" + address).get(0)));

      int exitCode =
          new CommandLine(new NodeMain())
              .execute("--join=" + endpoint, "--address=" + address, "--data=" + directory);

      assertThat(exitCode).isEqualTo(ExitCode.IDENTITY.number());
      assertThat(directory).isEmptyDirectory();
    } finally {
      member.shutdownNow();
    }
  }

  @Test
  void theMessageNamesTheMemberAndTheMountUnderAnyNameOfTheHost() {
    for (String host : List.of("127.0.0.1", "localhost")) {
      assertThatThrownBy(() -> check(host + ":7103/" + host + ":7004"))
          .hasMessageContaining("the Raft address of the member n3")
          .hasMessageContaining("that its disk is mounted");
    }
  }

  @Test
  void anotherAddressAndADirectoryWithAnIdentityPass() throws Exception {
    assertThatCode(() -> check("127.0.0.1:7104/127.0.0.1:7004")).doesNotThrowAnyException();
    assertThatCode(() -> check("127.0.0.2:7103/127.0.0.2:7003")).doesNotThrowAnyException();

    Identity.claim(directory, "c", "n4", true);

    assertThatCode(() -> check("127.0.0.1:7103/127.0.0.1:7003")).doesNotThrowAnyException();
  }
}
