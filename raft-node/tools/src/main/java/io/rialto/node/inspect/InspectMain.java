package io.rialto.node.inspect;

import com.google.common.io.Closer;
import io.rialto.client.cli.S3Options;
import io.rialto.node.archive.objects.StoreAddress;
import io.rialto.node.backup.BackupPlace;
import io.rialto.node.offline.Scratch;
import io.rialto.node.process.Reasons;
import io.rialto.node.raft.ratis.StoredLog.Range;
import io.rialto.node.store.StoreException;
import io.rialto.node.worker.Worker;
import io.rialto.subprocess.InspectOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The worker of {@code ./rialto inspect}. */
@Command(name = "inspect")
public final class InspectMain implements Callable<Integer> {
  private static final int DONE = 0;
  private static final int FAILED = 1;
  private static final int USAGE = 2;
  private static final Pattern RANGE = Pattern.compile("(\\d{0,18})(\\.\\.(\\d{0,18}))?");

  @Spec private CommandSpec spec;

  @Mixin private InspectOptions options;

  @Mixin private S3Options s3;

  @Option(names = "--machine")
  private String machine;

  private final List<BackupPlace> buckets = new ArrayList<>();

  public static void main(String[] arguments) {
    Worker.run(new InspectMain(), arguments);
  }

  @Override
  public Integer call() {
    String misuse = misuse();
    if (misuse != null) {
      return fail(USAGE, misuse);
    }
    try (Scratch work =
            Scratch.in(Path.of(System.getProperty("java.io.tmpdir")), "rialto-inspect-");
        Closer copies = Closer.create()) {
      List<Path> local = new ArrayList<>();
      for (String directory : options.directories) {
        local.add(StoreAddress.isUrl(directory) ? fetch(directory, copies) : Path.of(directory));
      }
      return inspect(local, work.path(), output()) ? DONE : FAILED;
    } catch (CommandLine.ParameterException | RowTypes.BadTypeException misused) {
      return fail(USAGE, misused.getMessage());
    } catch (AccessDeniedException denied) {
      return fail(FAILED, "permission denied: " + denied.getFile());
    } catch (IOException | StoreException | IllegalStateException | IllegalArgumentException e) {
      return fail(FAILED, Reasons.of(e));
    } finally {
      spec.commandLine().getOut().flush();
    }
  }

  private Path fetch(String url, Closer copies) throws IOException {
    BackupPlace bucket = copies.register(BackupPlace.open(spec, url, s3));
    buckets.add(bucket);
    return bucket.fetch();
  }

  /** The text with each bucket's name in place of its temporary copy. */
  private String named(String text) {
    String named = text;
    for (BackupPlace bucket : buckets) {
      named = bucket.named(named);
    }
    return named;
  }

  private PrintWriter output() {
    return new PrintWriter(spec.commandLine().getOut()) {
      @Override
      public void write(String text) {
        super.write(named(text));
      }
    };
  }

  private int fail(int exitCode, String why) {
    spec.commandLine().getOut().flush();
    spec.commandLine().getErr().println("inspect: " + named(why));
    spec.commandLine().getErr().flush();
    return exitCode;
  }

  /** What is wrong with the options; null if nothing is. */
  private String misuse() {
    boolean showsRows =
        options.isDiff
            || options.account != null
            || options.prefix != null
            || options.withChecksums;
    long views =
        Stream.of(
                options.isDiff,
                options.log != null,
                options.account != null,
                options.prefix != null,
                options.withChecksums)
            .filter(isAsked -> isAsked)
            .count();
    if (views > 1) {
      return "choose one of --log, --account, --rows, --checksums and --diff";
    }
    if (options.rowTypes != null && options.prefix == null) {
      return "--row-type is for --rows";
    }
    if (options.directories.size() != (options.isDiff ? 2 : 1)) {
      return "name one directory, or two with --diff";
    }
    if (options.at != null && (!showsRows || options.at < 1)) {
      return "--at is a log index from 1 on, for --account, --rows, --checksums or --diff";
    }
    return options.log != null && range() == null
        ? "--log takes FIRST..LAST, FIRST.., ..LAST or one index, not \"" + options.log + "\""
        : null;
  }

  /** Null if the option is no range. */
  private Range range() {
    Matcher parts = RANGE.matcher(options.log);
    if (options.log.isEmpty() || !parts.matches()) {
      return null;
    }
    long first = parts.group(1).isEmpty() ? 0 : Long.parseLong(parts.group(1));
    String end = parts.group(2) == null ? parts.group(1) : parts.group(3);
    long last = end.isEmpty() ? Long.MAX_VALUE : Long.parseLong(end);
    return first <= last ? new Range(first, last) : null;
  }

  /** Returns whether all is well: no damage, no difference. */
  private boolean inspect(List<Path> local, Path work, PrintWriter out) throws IOException {
    Replica replica = Replica.read(local.get(0), machine, work);
    ReplicaReport report = new ReplicaReport(replica, out);
    if (options.isDiff) {
      Replica other = Replica.read(local.get(1), machine, work);
      boolean areEqual =
          new Comparison(replica, other, out)
              .print(options.at == null ? OptionalLong.empty() : OptionalLong.of(options.at));
      boolean isDamaged = report.damage();
      boolean isOtherDamaged = new ReplicaReport(other, out).damage();
      return areEqual && !isDamaged && !isOtherDamaged;
    }
    boolean isDamaged;
    try {
      show(report, replica);
    } finally {
      isDamaged = report.damage();
    }
    return !isDamaged;
  }

  private void show(ReplicaReport report, Replica replica) throws IOException {
    if (options.log != null) {
      report.log(range());
      spec.commandLine().getOut().flush();
      report.doubtAboutNames(range()).ifPresent(spec.commandLine().getErr()::println);
    } else if (options.account != null) {
      report.account(options.account, index(replica));
    } else if (options.prefix != null) {
      report.rows(
          options.prefix, options.rowTypes == null ? List.of() : options.rowTypes, index(replica));
    } else if (options.withChecksums) {
      report.verify();
      report.tableChecksums(index(replica));
    } else {
      report.summary();
    }
  }

  private long index(Replica replica) throws IOException {
    return options.at == null ? replica.latest() : options.at;
  }
}
