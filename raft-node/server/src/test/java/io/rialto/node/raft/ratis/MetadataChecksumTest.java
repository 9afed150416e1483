package io.rialto.node.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rialto.ratis.StoredConfiguration;
import io.rialto.ratis.StoredVote;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import java.util.stream.IntStream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every flipped bit and every truncation of Raft's metadata is detected, or changes nothing. */
class MetadataChecksumTest {
  @TempDir Path directory;

  private static List<byte[]> damagedCopies(byte[] intact) {
    List<byte[]> copies = new ArrayList<>();
    for (int bit = 0; bit < intact.length * Byte.SIZE; bit++) {
      copies.add(intact.clone());
      copies.get(bit)[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
    }
    IntStream.range(1, intact.length).forEach(length -> copies.add(Arrays.copyOf(intact, length)));
    return copies;
  }

  @Test
  void ofTheVote() throws IOException {
    StoredVote vote = new StoredVote();
    vote.open(directory);
    vote.store(13, "n2");
    byte[] intact = Files.readAllBytes(vote.file().path());

    assertThat(StoredVote.term(intact)).hasValue(13);
    for (byte[] damaged : damagedCopies(intact)) {
      if (StoredVote.term(damaged).isPresent()) {
        Properties asRatisReadsIt = new Properties();
        asRatisReadsIt.load(new ByteArrayInputStream(damaged));
        assertThat(asRatisReadsIt).containsEntry("term", "13").containsEntry("votedFor", "n2");
      }
    }
  }

  @Test
  void theLatestVoteIsKnownAfterARestartUnlessItsFileIsDamaged() throws IOException {
    StoredVote before = new StoredVote();
    before.open(directory);
    before.store(13, "n2");
    StoredVote after = new StoredVote();
    after.open(directory);
    assertThat(after.latest()).isEqualTo(before.latest()).hasValue(new StoredVote.Ballot(13, "n2"));

    after.store(14, "");
    assertThat(after.latest()).hasValue(new StoredVote.Ballot(14, ""));

    Files.writeString(after.file().path(), "#crc32c=0\nterm=14\nvotedFor=\n");
    assertThat(StoredVote.read(directory)).isEmpty();
  }

  @Test
  void aVoteOfAnEarlierReleaseMustNotBeOlderThanTheLog() throws IOException {
    Files.writeString(directory.resolve(StoredVote.FILE), "#\nterm=03\nvotedFor=n2\n");

    assertThat(LogRecovery.voteFault(directory, 3)).isEmpty();
    assertThat(LogRecovery.voteFault(directory, 13)).isPresent();
  }

  @Test
  void ofTheMembers() throws IOException {
    LogEntryProto.Builder entry = LogEntryProto.newBuilder().setTerm(2).setIndex(9);
    entry.getConfigurationEntryBuilder().addPeersBuilder().setAddress("127.0.0.1:7101");
    StoredConfiguration stored = new StoredConfiguration();
    stored.load(directory);
    stored.applied(entry.build());
    byte[] intact = Files.readAllBytes(stored.file().path());

    assertThat(StoredConfiguration.parse(intact)).isEqualTo(entry.build());
    assertThat(StoredConfiguration.parse(entry.build().toByteArray())).isEqualTo(entry.build());
    assertThat(LogEntryProto.parseFrom(intact).getAllFields())
        .as("as an earlier release reads it")
        .isEqualTo(entry.getAllFields());
    for (byte[] damaged : damagedCopies(intact)) {
      assertThatThrownBy(() -> StoredConfiguration.parse(damaged))
          .isInstanceOf(InvalidProtocolBufferException.class);
    }
  }
}
