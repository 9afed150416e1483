package io.rialto.machine.plugin;

import io.rialto.machine.Model;
import io.rialto.machine.Service;
import java.io.EOFException;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/**
 * A jar with a machine. Its code runs with all rights of the process, and stays loaded as long. Any
 * thread.
 */
public final class MachineJar {
  private final Path path;
  private final ClassLoader classes;
  private final Service service;
  private final Contract contract;

  private MachineJar(Path path) throws IOException {
    this.path = path;
    this.classes =
        new URLClassLoader(new URL[] {path.toUri().toURL()}, Service.class.getClassLoader());
    this.service = one(Service.class);
    this.contract = new Contract(service);
  }

  /**
   * Loads one.
   *
   * @param named its path, or the name of one that comes with Rialto (below the system property
   *     {@code rialto.root})
   * @throws IllegalArgumentException if there is none, or it cannot be used; the message is fit for
   *     users
   */
  public static MachineJar load(String named) {
    return load(Path.of(System.getProperty("rialto.root", "")), named);
  }

  /** The same for a Rialto below this root. */
  public static MachineJar load(Path root, String named) {
    Path path =
        Stream.of(
                Path.of(named),
                root.resolve("machines/" + named + ".jar"),
                root.resolve("examples/" + named + "/target/" + named + ".jar"))
            .filter(Files::isRegularFile)
            .findFirst()
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "there is no state machine " + named + ": name its jar, or bookstore"));
    requireJar(path);
    try {
      return new MachineJar(path.toAbsolutePath().normalize());
    } catch (IOException | LinkageError e) {
      throw new IllegalArgumentException(path + " cannot be loaded: " + e, e);
    }
  }

  /** A class loader treats a file that it cannot open as an empty jar. */
  private static void requireJar(Path path) {
    try {
      new ZipFile(path.toFile()).close();
    } catch (ZipException | EOFException e) {
      throw new IllegalArgumentException(
          path + " is not a jar, or only part of one: build or copy it again", e);
    } catch (IOException e) {
      throw new IllegalArgumentException(
          path + " cannot be read: " + (Files.isReadable(path) ? e : "permission denied"), e);
    }
  }

  /** Absolute. */
  public Path path() {
    return path;
  }

  public Service service() {
    return service;
  }

  public Contract contract() {
    return contract;
  }

  /** One that has executed nothing; throws {@link IllegalArgumentException} if the jar has none. */
  public Model newModel() {
    return one(Model.class);
  }

  /** Programs that come with the machine, to be run as verbs. */
  public List<ToolProvider> tools() {
    return all(ToolProvider.class);
  }

  private <T> T one(Class<T> type) {
    List<T> found = all(type);
    if (found.size() != 1) {
      throw new IllegalArgumentException(
          path
              + " has to name one class in META-INF/services/"
              + type.getName()
              + ", and names "
              + found.size());
    }
    return found.get(0);
  }

  private <T> List<T> all(Class<T> type) {
    try {
      return ServiceLoader.load(type, classes).stream()
          .filter(provider -> classes.equals(provider.type().getClassLoader()))
          .map(ServiceLoader.Provider::get)
          .toList();
    } catch (ServiceConfigurationError e) {
      throw new IllegalArgumentException(
          path + ": " + e.getMessage() + (e.getCause() == null ? "" : ": " + e.getCause()), e);
    }
  }
}
