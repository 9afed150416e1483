package io.rialto.workloads.cli;

import io.rialto.client.cli.OutputFile;
import io.rialto.client.cli.ReadOnly;
import io.rialto.workloads.GeneratorOptions;
import io.rialto.workloads.WorkloadGenerator;
import io.rialto.workloads.WorkloadLimits;
import io.rialto.workloads.WorkloadWriter;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** {@code generate}. */
@Command(
    name = "generate",
    sortOptions = false,
    description = {
      "Generates a workload file that resembles the real ones. It has their mix of"
          + " commands, amounts and symbols, interleaves users at random, and ends with the"
          + " administrator's DUMPLOG.",
      "The same options produce the same file on every host."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {"0:written", "1:the file could not be written", "2:invalid options"})
@ReadOnly
final class GenerateVerb implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Option(
      names = "--users",
      paramLabel = "N",
      defaultValue = "100",
      description = "Number of users (default: ${DEFAULT-VALUE}).")
  private int users;

  @Option(
      names = "--commands",
      paramLabel = "N",
      defaultValue = "10000",
      description = "Number of lines, including the DUMPLOG (default: ${DEFAULT-VALUE}).")
  private long commands;

  @Option(
      names = "--seed",
      paramLabel = "S",
      defaultValue = "1",
      description = "Random seed (default: ${DEFAULT-VALUE}).")
  private long seed;

  @Option(
      names = "--symbols",
      paramLabel = "N",
      description =
          "Number of stock symbols; each needs one quote lookup per minute (default: "
              + WorkloadLimits.SYMBOLS
              + ").")
  private int symbols = WorkloadLimits.SYMBOLS;

  @Option(
      names = "--out",
      paramLabel = "FILE",
      description = "The output file, or - for standard output (default: standard output).")
  private Path file = OutputFile.STANDARD_OUTPUT;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Show this help.")
  private boolean help;

  @Option(
      names = "--json",
      description = "With --out: print a summary of the file as one JSON object.")
  private boolean json;

  @Override
  public Integer call() {
    PrintWriter error = spec.commandLine().getErr();
    try {
      GeneratorOptions options = new GeneratorOptions(users, commands, seed, symbols);
      if (json && OutputFile.isStandardOutput(file)) {
        throw new IllegalArgumentException(
            "--json needs --out FILE: standard output holds the workload");
      }
      return generate(options);
    } catch (IllegalArgumentException fault) {
      error.println("generate: " + fault.getMessage());
      return ExitCodes.USAGE;
    } catch (IOException fault) {
      if (System.out.checkError()) {
        // The main method tells a closed pipe from a loss.
        return ExitCodes.DONE;
      }
      error.println("generate: " + Messages.of(fault));
      return ExitCodes.INCOMPLETE;
    }
  }

  private int generate(GeneratorOptions options) throws IOException {
    long started = System.nanoTime();
    long bytes;
    try (WorkloadGenerator generator = new WorkloadGenerator(options);
        OutputFile out = OutputFile.open(file)) {
      WorkloadWriter writer = new WorkloadWriter(out);
      writer.writeAll(generator);
      out.complete();
      bytes = writer.bytes();
    }
    long elapsedMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - started);
    if (!OutputFile.isStandardOutput(file)) {
      say(options, bytes, elapsedMillis);
    }
    return ExitCodes.DONE;
  }

  private void say(GeneratorOptions options, long bytes, long elapsedMillis) {
    PrintWriter out = spec.commandLine().getOut();
    if (json) {
      ObjectNode object = JsonNodeFactory.instance.objectNode();
      object.put("file", file.toString());
      object.put("users", options.users());
      object.put("commands", options.commands());
      object.put("seed", options.seed());
      object.put("symbols", options.symbols());
      object.put("bytes", bytes);
      object.put("elapsedMillis", elapsedMillis);
      out.println(object);
    } else {
      out.printf(
          Locale.ROOT,
          "%,d commands of %,d users in %s (%,d bytes, %,d ms)%nNext: ./rialto replay %s%n",
          options.commands(),
          options.users(),
          file,
          bytes,
          elapsedMillis,
          file);
    }
    out.flush();
  }
}
