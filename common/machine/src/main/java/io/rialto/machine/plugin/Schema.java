package io.rialto.machine.plugin;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import io.rialto.machine.Service;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** A state machine's service, and the messages and enums of its .proto files. Immutable. */
public final class Schema {
  /**
   * Only the class that protoc generates for a whole file calls this method. Since protoc 4.37, a
   * class nested in it does.
   */
  private static final String FILE_CLASS_MARK = "internalBuildGeneratedFileFrom";

  private final ServiceDescriptor service;
  private final SortedMap<String, Descriptor> messages = new TreeMap<>();
  private final SortedMap<String, EnumDescriptor> enums = new TreeMap<>();

  /** Has the types of the service's file, of the other files, and of all that these import. */
  public Schema(ServiceDescriptor service, Collection<FileDescriptor> otherFiles) {
    this.service = service;
    Set<FileDescriptor> seen = new HashSet<>();
    add(service.getFile(), seen);
    otherFiles.forEach(file -> add(file, seen));
  }

  /**
   * For a service from {@link MachineJar#serviceOf}, this includes every file whose generated code
   * is in the jar, because a file that only rows use need not be imported. It loads those classes.
   */
  public static Schema of(Service service) {
    List<FileDescriptor> files = new ArrayList<>();
    if (service.getClass().getClassLoader() instanceof JarClasses jar) {
      jar.classesThatMention(FILE_CLASS_MARK)
          .forEach(name -> fileOf(name, jar).ifPresent(files::add));
    }
    return new Schema(service.contract(), files);
  }

  /** Empty for a class that is not generated, or that no rule could load either. */
  private static Optional<FileDescriptor> fileOf(String name, ClassLoader classes) {
    try {
      Class<?> marked = classes.loadClass(name);
      Class<?> outer = marked.isMemberClass() ? marked.getEnclosingClass() : marked;
      Method getter = outer.getMethod("getDescriptor");
      return Modifier.isStatic(getter.getModifiers())
              && getter.invoke(null) instanceof FileDescriptor file
          ? Optional.of(file)
          : Optional.empty();
    } catch (ReflectiveOperationException | LinkageError unusable) {
      return Optional.empty();
    }
  }

  private void add(FileDescriptor file, Set<FileDescriptor> seen) {
    if (seen.add(file)) {
      add(file.getMessageTypes(), file.getEnumTypes());
      file.getDependencies().forEach(imported -> add(imported, seen));
    }
  }

  private void add(List<Descriptor> declared, List<EnumDescriptor> declaredEnums) {
    declaredEnums.forEach(type -> enums.putIfAbsent(type.getFullName(), type));
    for (Descriptor type : declared) {
      if (!type.getOptions().getMapEntry()) {
        messages.putIfAbsent(type.getFullName(), type);
        add(type.getNestedTypes(), type.getEnumTypes());
      }
    }
  }

  public ServiceDescriptor service() {
    return service;
  }

  /** By full name, with nested messages and without the entries of maps. */
  public SortedMap<String, Descriptor> messages() {
    return Collections.unmodifiableSortedMap(messages);
  }

  /** By full name, with nested enums. */
  public SortedMap<String, EnumDescriptor> enums() {
    return Collections.unmodifiableSortedMap(enums);
  }
}
