package io.rialto.machine.plugin;

import com.google.protobuf.Message;
import io.rialto.machine.Context;
import io.rialto.machine.Model;
import io.rialto.machine.RowReader;
import io.rialto.machine.Service;
import io.rialto.machine.ServiceV2;
import java.io.EOFException;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.function.Predicate;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/**
 * A loaded jar of a custom state machine. Its code is not sandboxed: it has all rights of the
 * process, and stays loaded until the process ends. Thread-safe.
 */
public final class MachineJar {
  private final Path path;
  private final ClassLoader classes;
  private final Service service;
  private final Contract contract;

  private MachineJar(Path path, ClassLoader classes) {
    this.path = path;
    this.classes = classes;
    this.service =
        classes instanceof JarClasses own
            ? serviceIn(own, path.toString())
            : ofLevel1(one(Service.class), path.toString());
    this.contract = new Contract(service);
  }

  /**
   * A jar of API level 1 keeps the class loader of earlier releases, which prefers Rialto's
   * libraries, as long as it loads with it.
   */
  private static MachineJar open(Path path, boolean isLevel2) throws IOException {
    if (!isLevel2) {
      try {
        return new MachineJar(
            path,
            new URLClassLoader(new URL[] {path.toUri().toURL()}, Service.class.getClassLoader()));
      } catch (IllegalArgumentException | LinkageError e) {
        if (e instanceof IllegalArgumentException
            && !(e.getCause() instanceof ServiceConfigurationError)) {
          throw e;
        }
      }
    }
    return new MachineJar(path, new JarClasses(Files.readAllBytes(path)));
  }

  /**
   * Loads the service from a jar's bytes, as a node does.
   *
   * @param name the jar's name, for messages
   * @throws IllegalArgumentException if the jar names no service that can be constructed
   */
  public static Service serviceOf(byte[] jar, String name) throws IOException {
    return serviceIn(new JarClasses(jar), name);
  }

  private static Service serviceIn(JarClasses classes, String name) {
    if (!classes.names(ServiceV2.class)) {
      return ofLevel1(only(Service.class, classes, name), name);
    }
    if (classes.names(Service.class)) {
      throw new IllegalArgumentException(
          name
              + " names services of two API levels: delete META-INF/services/"
              + Service.class.getName()
              + ", and build it with `mvn clean package`");
    }
    return ContextLoader.wrap(ServiceV2.class, classes, () -> only(ServiceV2.class, classes, name));
  }

  private static Service ofLevel1(Service service, String name) {
    if (service instanceof ServiceV2) {
      throw new IllegalArgumentException(
          name
              + " implements ServiceV2: rename its file in META-INF/services to "
              + ServiceV2.class.getName());
    }
    return service;
  }

  private static <T> T only(Class<T> type, JarClasses classes, String name) {
    return single(type, providers(type, classes, name, provider -> true), name);
  }

  /**
   * Loads a jar by path or by name.
   *
   * @param named the jar's path, or the name of a bundled example such as {@code locks}, which is
   *     looked up below the system property {@code rialto.root}
   * @throws IllegalArgumentException if the jar is missing or unusable; the message can be shown to
   *     users
   */
  public static MachineJar load(String named) {
    return load(Path.of(System.getProperty("rialto.root", "")), named);
  }

  /** Like {@link #load(String)}, but looks for bundled examples below {@code root}. */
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
                        "there is no state machine "
                            + named
                            + ": name its jar, or bookstore or locks"));
    boolean isLevel2 = isLevel2(path);
    try {
      return open(path.toAbsolutePath().normalize(), isLevel2);
    } catch (IOException | LinkageError e) {
      throw new IllegalArgumentException(path + " cannot be loaded: " + e, e);
    }
  }

  /**
   * Also checks the file, because a class loader treats a file that it cannot open as an empty jar.
   */
  private static boolean isLevel2(Path path) {
    try (ZipFile zip = new ZipFile(path.toFile())) {
      return zip.getEntry("META-INF/services/" + ServiceV2.class.getName()) != null;
    } catch (ZipException | EOFException e) {
      throw new IllegalArgumentException(
          path + " is not a jar, or only part of one: build or copy it again", e);
    } catch (IOException e) {
      throw new IllegalArgumentException(
          path + " cannot be read: " + (Files.isReadable(path) ? e : "permission denied"), e);
    }
  }

  /** The jar's absolute path. */
  public Path path() {
    return path;
  }

  public Service service() {
    return service;
  }

  public Contract contract() {
    return contract;
  }

  /** Whether the service implements {@link ServiceV2#awaits}, without which no query waits. */
  public boolean canWait() {
    try {
      return service instanceof ServiceV2
          && ContextLoader.classOf(service)
                  .getMethod("awaits", Message.class, Context.class, RowReader.class)
                  .getDeclaringClass()
              != ServiceV2.class;
    } catch (NoSuchMethodException impossible) {
      throw new IllegalStateException("a ServiceV2 has this method", impossible);
    }
  }

  /**
   * Creates the jar's reference model, in its initial state.
   *
   * @throws IllegalArgumentException if the jar has no model
   */
  public Model newModel() {
    return service instanceof ServiceV2
        ? ContextLoader.wrap(Model.class, classes, () -> one(Model.class))
        : one(Model.class);
  }

  /** The jar's own tools, which the CLI offers as subcommands. */
  public List<ToolProvider> tools() {
    return all(ToolProvider.class);
  }

  private <T> T one(Class<T> type) {
    return single(type, all(type), path.toString());
  }

  private static <T> T single(Class<T> type, List<T> found, String name) {
    if (found.size() != 1) {
      throw new IllegalArgumentException(
          name
              + " has to name one class in META-INF/services/"
              + type.getName()
              + ", and names "
              + found.size());
    }
    return found.get(0);
  }

  private <T> List<T> all(Class<T> type) {
    return providers(
        type, classes, path.toString(), provider -> classes.equals(provider.getClassLoader()));
  }

  private static <T> List<T> providers(
      Class<T> type, ClassLoader classes, String name, Predicate<Class<?>> isWanted) {
    try {
      return ServiceLoader.load(type, classes).stream()
          .filter(provider -> isWanted.test(provider.type()))
          .map(ServiceLoader.Provider::get)
          .toList();
    } catch (ServiceConfigurationError e) {
      throw new IllegalArgumentException(
          name + ": " + e.getMessage() + (e.getCause() == null ? "" : ": " + e.getCause()), e);
    }
  }
}
