package io.rialto.client.cli;

import io.rialto.proto.archive.ArchiveGrpc;
import io.rialto.proto.archive.ArchivePolicy;
import io.rialto.proto.archive.ArchiveStatus;
import io.rialto.proto.archive.ArchivedObject;
import io.rialto.proto.archive.GetArchiveRequest;
import io.rialto.proto.archive.ListArchiveRequest;
import io.rialto.proto.archive.LogRange;
import io.rialto.proto.archive.ObjectCheck;
import io.rialto.proto.archive.VerifyArchiveRequest;
import io.rialto.proto.shape.DurationText;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code archive}: moves old audit events to object storage. */
@Command(
    name = "archive",
    mixinStandardHelpOptions = true,
    description =
        "Moves old audit events from the nodes' disks to a folder or an S3 bucket, or deletes them.",
    subcommands = {
      ArchiveVerb.SetPolicy.class,
      ArchiveVerb.Status.class,
      ArchiveVerb.Verify.class,
      ArchiveVerb.ListObjects.class,
      ArchiveVerb.DeclareLost.class,
      ArchiveVerb.Off.class,
      RetentionVerb.class
    })
final class ArchiveVerb implements Runnable {
  @Spec private CommandSpec spec;

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(),
        "missing subcommand: set, status, verify, list, declare-lost, off or retention");
  }

  @Command(
      name = "set",
      description = {
        "Turns archiving on, or changes where and when. Nodes delete events only after every"
            + " voter has read them back from the store. S3 credentials come from each node's"
            + " environment. After a change of store, the leader copies the archive there.",
        "It fails unless the leader can write to the store and read from it. It creates a"
            + " folder if necessary, and leaves a marker there: nodes write only to a store "
            + "that has it, so an empty mount point pauses archiving. Adding or replacing a "
            + "member does not need the store. Before a change of store you may copy the "
            + "objects yourself; the leader verifies them and adds the rest. archive off pauses"
            + " that copy."
      })
  static final class SetPolicy extends AccessCall implements Callable<Integer> {
    @Mixin ChangeOptions change;

    @Option(
        names = "--to",
        required = true,
        paramLabel = "FOLDER|s3://BUCKET/PREFIX",
        description = "The store. A folder must be the same one on every node.")
    private String to;

    @Option(
        names = "--after",
        required = true,
        paramLabel = "TIME",
        description = "Archive events once they are this old, such as 12h or 30d.")
    private String after;

    @Mixin private S3Options s3;

    @Override
    public Integer call() {
      Duration age =
          DurationText.parse(after)
              .orElseThrow(
                  () ->
                      new ParameterException(
                          spec.commandLine(),
                          "--after must be a number followed by s, m, h or d, not '"
                              + after
                              + "'"));
      if (to.isBlank()) {
        throw new ParameterException(spec.commandLine(), "--to is empty");
      }
      String store = to.contains(":") ? to : Path.of(to).toAbsolutePath().normalize().toString();
      ArchivePolicy policy =
          ArchivePolicy.newBuilder()
              .setTo(store)
              .setAfterMillis(age.toMillis())
              .setS3Endpoint(s3.endpoint())
              .setS3Region(s3.region())
              .build();
      return change(
          ArchiveGrpc.getSetArchiveMethod(),
          policy,
          "archiving to " + store + " after " + after + ". Backups depend on it from now on");
    }
  }

  @Command(
      name = "off",
      description =
          "Stops archiving. What is archived stays in the store, and is still read from it.")
  static final class Off extends AccessCall implements Callable<Integer> {
    @Mixin ChangeOptions change;

    @Override
    public Integer call() {
      return change(
          ArchiveGrpc.getSetArchiveMethod(),
          ArchivePolicy.getDefaultInstance(),
          "archiving is off");
    }
  }

  @Command(
      name = "status",
      description = {
        "Shows the policy or the retention period, how far archiving has come, and what holds it up. Exits with 1 if a segment is missing and not declared lost.",
        "It does not call an earlier store ready to be retired while a segment is "
            + "missing, a voter reports a fault, or the current store lies inside that folder. "
            + "Operators may run it."
      })
  @ReadOnly
  static final class Status extends AccessCall implements Callable<Integer> {
    @Option(names = "--json", description = "Print the status as one JSON object.")
    private boolean json;

    @Override
    public Integer call() {
      return ask(
          (client, console) -> {
            ArchiveStatus status =
                client
                    .list(ArchiveGrpc.getGetArchiveMethod(), GetArchiveRequest.getDefaultInstance())
                    .get(0);
            if (json) {
              console.printJson(ArchiveText.json(status));
            } else {
              ArchiveText.lines(status).forEach(console::print);
            }
            return status.getMissingCount() == 0 ? ExitCodes.DONE : ExitCodes.REJECTED;
          });
    }
  }

  @Command(
      name = "list",
      description = "Prints the key of each object that this cluster refers to, oldest first.")
  @ReadOnly
  static final class ListObjects extends AccessCall implements Callable<Integer> {
    @Option(names = "--json", description = "Print one JSON object, with ranges, sizes and hashes.")
    private boolean json;

    @Override
    public Integer call() {
      return ask(
          (client, console) -> {
            List<ArchivedObject> objects =
                client.list(
                    ArchiveGrpc.getListArchiveMethod(), ListArchiveRequest.getDefaultInstance());
            if (json) {
              console.printJson(ArchiveText.json(objects));
            } else {
              objects.forEach(object -> console.print(object.getKey()));
            }
            return ExitCodes.DONE;
          });
    }
  }

  @Command(
      name = "declare-lost",
      description = {
        "Accepts that the missing segments in a range are lost or expired, which ends their alarm."
            + " It deletes nothing, and leaves intact segments alone.",
        "A range that is too wide therefore does no harm. archive verify, the "
            + "verification of later backups and users log skip the declared segments. A dump "
            + "that needs one still exits with 1, and names the --from that begins after the "
            + "loss. The declaration stays in archive status and the access log, until archive "
            + "verify finds the objects again."
      })
  static final class DeclareLost extends AccessCall implements Callable<Integer> {
    @Mixin ChangeOptions change;

    @Option(
        names = "--from",
        paramLabel = "INDEX",
        description = "The first log index (default: 1).")
    private long from = 1;

    @Option(
        names = "--up-to",
        required = true,
        paramLabel = "INDEX",
        description = "The last log index.")
    private long upTo;

    @Override
    public Integer call() {
      if (from < 1 || upTo < from) {
        throw new ParameterException(
            spec.commandLine(), "--from must be a log index, 1 or more and not beyond --up-to");
      }
      return change(
          ArchiveGrpc.getDeclareLostMethod(),
          LogRange.newBuilder().setFirstLogIndex(from).setLastLogIndex(upTo).build(),
          "the missing segments within log index " + from + " to " + upTo + " are declared lost");
    }
  }

  @Command(
      name = "verify",
      description = {
        "Has a node read every archived object from the current store and check its SHA-256. Exits with 1 if one is"
            + " missing or damaged.",
        "While the archive moves to another store, it lists the objects that only an "
            + "earlier store holds."
      })
  @ReadOnly
  static final class Verify extends AccessCall implements Callable<Integer> {
    @Override
    public Integer call() {
      return ask(
          (client, console) -> {
            List<ObjectCheck> replies =
                client.list(
                    ArchiveGrpc.getVerifyArchiveMethod(),
                    VerifyArchiveRequest.getDefaultInstance());
            long lost =
                replies.stream().filter(check -> !check.getDeclaredLost().isEmpty()).count();
            List<ObjectCheck> checks =
                replies.stream().filter(check -> !check.getObject().isEmpty()).toList();
            List<String> faults =
                checks.stream()
                    .map(ObjectCheck::getFault)
                    .filter(fault -> !fault.isEmpty())
                    .toList();
            long cold = checks.stream().filter(ObjectCheck::getIsCold).count();
            faults.forEach(console::print);
            console.print(
                (checks.size() - faults.size() - cold)
                    + " of "
                    + checks.size()
                    + " objects are intact"
                    + (cold == 0 ? "" : "; " + cold + " are in cold storage, and were not read")
                    + (lost == 0 ? "" : "; " + lost + " more declared lost"));
            return faults.isEmpty() ? ExitCodes.DONE : ExitCodes.REJECTED;
          });
    }
  }
}
