package io.rialto.node.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rialto.node.directory.DiskGuard;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class NodeOptionsTest {

  @Test
  void memtablesHaveAtLeastTheMemoryThatTheDatabaseCanWorkWith() {
    assertThat(parsed("--memtable-bytes=" + NodeOptions.MEMTABLE_BYTES_MIN).memtableBytes())
        .contains((long) NodeOptions.MEMTABLE_BYTES_MIN);
    assertThat(parsed("--bootstrap").memtableBytes()).isEmpty();

    NodeOptions tooLittle = parsed("--memtable-bytes=" + (NodeOptions.MEMTABLE_BYTES_MIN - 1));
    assertThatThrownBy(tooLittle::memtableBytes)
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("--memtable-bytes is at least " + NodeOptions.MEMTABLE_BYTES_MIN);
  }

  @Test
  void aThresholdOfTheDiskIsNoPercentageBeyondAHundred() {
    assertThat(parsed("--disk-free-percent-min=100").diskThresholds())
        .isEqualTo(new DiskGuard.Thresholds(100, 5_000_000_000L));

    NodeOptions tooMuch = parsed("--disk-free-percent-min=101");
    assertThatThrownBy(tooMuch::diskThresholds)
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("0 to 100");
  }

  @Test
  void aCommaInTheDataDirectoryIsRefused() {
    NodeOptions options = CommandLine.populateCommand(new NodeOptions(), "--data=a,b");

    assertThatThrownBy(options::check).hasMessageContaining("must not contain a comma");
  }

  @Test
  void aNodeIsOneOfTheMembers() {
    NodeOptions stranger = parsed("--bootstrap");
    assertThatThrownBy(stranger::members)
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("--members lacks this node, n2");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--election-timeout-min=99            | --election-timeout-min is 100 to 1073741823, not"
            + " 99",
        "--election-timeout-min=1073741824    | --election-timeout-min is 100 to 1073741823",
        "--snapshot-entries=-1                | --snapshot-entries is not negative",
        "--log-entries-kept=-1                | --log-entries-kept is not negative",
        "--log-segment-bytes=-1               | --log-segment-bytes is not negative",
        "--memtable-bytes=9223372036854775807 | --memtable-bytes is more than the host's",
        "--disk-free-bytes-min=-1             | --disk-free-bytes-min not negative",
        "--health=nowhere                     | --health: address 'nowhere' is not HOST:PORT",
        "--health=h:1                         | --health: h:1 is this node's in --members already",
        "--health=0.0.0.0:2                   | --health: 0.0.0.0:2 is this node's in --members",
        "--quote-proxy=nowhere                | --quote-proxy: address 'nowhere' is not HOST:PORT",
        "--quote-proxy=quote_proxy:1          | --quote-proxy: address 'quote_proxy:1' cannot be",
        "--quote-proxy=q:1                    | --quote-proxy needs --quote-keys",
        "--peer-hosts=n4                      | --peer-hosts needs --tls",
        "--members=n1                         | --members: member 'n1' is not ID=",
      })
  void whatCannotWorkIsRefusedWithTheOptionsName(String option, String reason) {
    NodeOptions options = populated("--id=n1", "--data=d", option);
    assertThatThrownBy(options::check)
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("--")
        .hasMessageContaining(reason);
  }

  @Test
  void aMissingRecoveryFileIsAFaultOfTheOptionAndNotOfTheStore() {
    assertThatThrownBy(populated("--id=n1", "--data=d", "--recover-access=none")::recoveryPassword)
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("--recover-access: none: no such file");
  }

  @Test
  void whatWorksAtTheBoundsIsTaken() {
    NodeOptions options =
        populated(
            "--id=n1",
            "--data=d",
            "--election-timeout-min=100",
            "--snapshot-entries=0",
            "--log-entries-kept=0",
            "--log-segment-bytes=0",
            "--health=h:3",
            "--quote-proxy=q:1,r:1",
            "--quote-keys=k");
    assertThatCode(options::check).doesNotThrowAnyException();
  }

  private static NodeOptions populated(String... words) {
    List<String> all = new ArrayList<>(List.of(words));
    if (all.stream().noneMatch(word -> word.startsWith("--members"))) {
      all.add("--members=n1=h:1/h:2");
    }
    return CommandLine.populateCommand(new NodeOptions(), all.toArray(String[]::new));
  }

  @Test
  void theOperatorsWordIsAboutOtherMembersOfANewCluster() {
    assertThat(parsedWithTwo("--bootstrap", "--without=n1").without()).containsExactly("n1");
    assertThat(parsedWithTwo("--bootstrap").without()).isEmpty();

    assertThatThrownBy(() -> parsedWithTwo("--bootstrap", "--without=n2").without())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("--without n2: no other member has that id");
    assertThatThrownBy(() -> parsedWithTwo("--bootstrap", "--without=n4").without())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("--without n4: no other member has that id");
    assertThatThrownBy(() -> parsedWithTwo("--without=n1").without())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("beside --bootstrap");
  }

  private static NodeOptions parsedWithTwo(String... options) {
    NodeOptions parsed = new NodeOptions();
    new CommandLine(parsed)
        .parseArgs(
            Stream.concat(
                    Stream.of("--id=n2", "--data=d", "--members=n1=h:1/h:2,n2=h:3/h:4"),
                    Stream.of(options))
                .toArray(String[]::new));
    return parsed;
  }

  private static NodeOptions parsed(String option) {
    return populated("--id=n2", "--data=d", option);
  }
}
