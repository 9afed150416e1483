package io.rialto.chaos.bench.cli;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** The settings of the help that all subcommands of {@code bench} share. */
@Command(
    mixinStandardHelpOptions = true,
    sortOptions = false,
    exitCodeListHeading = "%nExit codes:%n")
abstract class BenchSubcommand implements Callable<Integer> {}
