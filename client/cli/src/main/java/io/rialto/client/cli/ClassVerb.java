package io.rialto.client.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code class}: a teacher's students. */
@Command(
    name = "class",
    mixinStandardHelpOptions = true,
    description = "Manages a class of students. For administrators; needs authentication.",
    subcommands = {
      ClassImportVerb.class,
      ClassCardsVerb.class,
      ClassListVerb.class,
      ClassEditVerb.class
    })
final class ClassVerb implements Runnable {
  @Spec private CommandSpec spec;

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(),
        "missing subcommand: " + String.join(", ", spec.subcommands().keySet()));
  }
}
