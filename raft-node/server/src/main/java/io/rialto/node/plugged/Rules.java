package io.rialto.node.plugged;

import io.rialto.machine.Service;
import io.rialto.machine.plugin.Contract;
import io.rialto.node.machine.chassis.Code;
import io.rialto.node.machine.chassis.MachineMark;
import java.io.IOException;
import java.util.List;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;

/** The loaded code of one jar. Any thread. */
public record Rules(Service service, Contract contract) {

  /** Throws {@link IllegalArgumentException} if the service's API cannot be carried. */
  Rules(Service service) {
    this(service, new Contract(service));
  }

  /** Throws {@link IllegalArgumentException} if the jar cannot be used; says why. */
  static Rules of(Code jar) {
    try {
      List<ServiceLoader.Provider<Service>> named =
          ServiceLoader.load(Service.class, new JarClasses(jar.bytes())).stream().toList();
      if (named.size() != 1) {
        throw new IllegalArgumentException(
            "jar " + jar + " has to name one state machine, and names " + named.size());
      }
      return new Rules(named.get(0).get());
    } catch (IOException | LinkageError | ServiceConfigurationError e) {
      throw new IllegalArgumentException("jar " + jar + " cannot be loaded on its own: " + e, e);
    }
  }

  /** The state machine's name, and the newest version that this code can write. */
  public MachineMark mark() {
    return new MachineMark(contract.name(), service.version());
  }
}
