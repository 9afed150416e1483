package io.rialto.admin.cluster.cli;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** The settings of the help that all subcommands of {@code cluster} share. */
@Command(mixinStandardHelpOptions = true, exitCodeListHeading = "%nExit codes:%n")
abstract class ClusterSubcommand implements Callable<Integer> {}
