package io.rialto.admin.cluster;

import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Where Rialto's files are below its root: directly in an installed package, under {@code
 * distribution} in a checkout. The launcher has the same rule.
 */
public record Installation(Path root) {

  /** The folder with the programs' jars and their libraries. */
  public Path programs() {
    return root.resolve(isPackage() ? "programs" : "distribution/target/programs");
  }

  /** A file or folder that is shipped unchanged, such as {@code jvm/common.flags}. */
  public Path file(String name) {
    return (isPackage() ? root : root.resolve("distribution")).resolve(name);
  }

  /** The jar of a program, such as {@code raft-node}; the exception says that it is not built. */
  public Path jar(String program) throws ClusterException {
    Path jar = programs().resolve(program + ".jar");
    if (!Files.isRegularFile(jar)) {
      throw new ClusterException(jar + " is not there: build first with ./mvnw package");
    }
    return jar;
  }

  private boolean isPackage() {
    return Files.isDirectory(root.resolve("programs"));
  }
}
