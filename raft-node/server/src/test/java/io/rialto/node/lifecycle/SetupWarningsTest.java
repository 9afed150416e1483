package io.rialto.node.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.member.Member;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SetupWarningsTest {
  @TempDir private Path data;

  private List<String> warnings(String member) {
    return StartChecks.setupWarnings(data, Member.parseAll(member).get(0));
  }

  @Test
  void aWildcardAddressIsNamed() {
    assertThat(warnings("n1=a:1/0.0.0.0:2")).singleElement().asString().contains("0.0.0.0:2");
    assertThat(warnings("n1=[::]:1/a:2")).hasSize(1);
  }

  @Test
  void aLogBehindALinkIsNamed() throws IOException {
    Path log = Files.createDirectory(data.resolve("raft"));
    assertThat(warnings("n1=a:1/a:2")).isEmpty();

    Files.createSymbolicLink(log, Files.move(log, data.resolve("elsewhere")));
    assertThat(warnings("n1=a:1/a:2")).singleElement().asString().startsWith(log + " is a link");
  }
}
