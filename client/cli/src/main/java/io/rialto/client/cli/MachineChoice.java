package io.rialto.client.cli;

import io.rialto.machine.plugin.MachineJar;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The option that names a machine other than trading: a mixin. */
public final class MachineChoice {

  @Option(
      names = "--machine",
      paramLabel = "JAR",
      converter = Loader.class,
      description =
          "A custom state machine to use instead of trading: the path of its jar, or"
              + " bookstore or locks.")
  private MachineJar jar;

  /** Empty if none was named. */
  public Optional<MachineJar> jar() {
    return Optional.ofNullable(jar);
  }

  /** Where that is. */
  public Optional<Path> path() {
    return jar().map(MachineJar::path);
  }

  static final class Loader implements ITypeConverter<MachineJar> {
    @Override
    public MachineJar convert(String named) {
      try {
        return MachineJar.load(named);
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(e.getMessage());
      }
    }
  }
}
