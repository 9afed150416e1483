package io.rialto.machine.plugin;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.MethodOptions.IdempotencyLevel;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.GeneratorNames;
import com.google.protobuf.Message;
import io.rialto.machine.Messages;
import io.rialto.machine.Service;
import io.rialto.machine.ServiceV2;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/** A machine's commands and queries, known by the types of their requests. Any thread. */
public final class Contract {

  /** How the words of a rejection begin that no rule has meant: a bug of the machine. */
  public static final String FAILURE = "the machine failed: ";

  /**
   * A command or a query.
   *
   * @param name as the .proto file has it
   * @param request an empty one, of the generated class if there is one
   * @param reply the same
   */
  public record Method(String name, boolean isQuery, Message request, Message reply) {

    /** Throws {@link IllegalArgumentException} if the bytes are none. */
    public Message parseRequest(ByteString bytes) {
      return Messages.parse(request.getParserForType(), bytes);
    }

    /**
     * The same, and also if they hold what this contract does not know: a later one may read that
     * otherwise, or not at all.
     */
    public Message parseKnownRequest(ByteString bytes) {
      Message parsed = parseRequest(bytes);
      if (!isKnown(parsed)) {
        throw new IllegalArgumentException(
            "the request has fields or values that " + name + " does not know");
      }
      return parsed;
    }

    private static boolean isKnown(Object value) {
      if (value instanceof Message message) {
        return message.getUnknownFields().isEmpty() && isKnown(message.getAllFields().values());
      }
      if (value instanceof EnumValueDescriptor named) {
        return named.getType().findValueByNumber(named.getNumber()) != null;
      }
      return !(value instanceof Collection<?> all) || all.stream().allMatch(Method::isKnown);
    }

    /** Throws {@link IllegalArgumentException} if the bytes are none. */
    public Message parseReply(ByteString bytes) {
      return Messages.parse(reply.getParserForType(), bytes);
    }
  }

  private final String name;
  private final ServiceDescriptor declaration;
  private final boolean takesLargeRequests;
  private final Map<String, Method> byType = new LinkedHashMap<>();

  /**
   * Throws {@link IllegalArgumentException} if the service's contract cannot be carried; says why.
   */
  public Contract(Service service) {
    name = service.contract().getName().toLowerCase(Locale.ROOT);
    declaration = service.contract();
    takesLargeRequests = service instanceof ServiceV2;
    if (name.equals("trading") || service.version() < 1) {
      throw new IllegalArgumentException(
          "a state machine needs another name than trading, and a version of 1 or more");
    }
    declaration
        .getMethods()
        .forEach(method -> add(method, type -> empty(type, service.getClass().getClassLoader())));
  }

  private Contract(String name, ServiceDescriptor declaration, boolean takesLargeRequests) {
    this.name = name;
    this.declaration = declaration;
    this.takesLargeRequests = takesLargeRequests;
  }

  /**
   * That of a .proto service alone, whose generated classes are on this class's class path. A
   * method that streams its replies is neither a command nor a query, and is left out.
   */
  public static Contract of(String name, ServiceDescriptor service) {
    return of(name, service, false, type -> empty(type, Contract.class.getClassLoader()));
  }

  static Contract of(
      String name,
      ServiceDescriptor service,
      boolean takesLargeRequests,
      Function<Descriptor, Message> empty) {
    Contract contract = new Contract(name, service, takesLargeRequests);
    service.getMethods().stream()
        .filter(method -> !method.isServerStreaming())
        .forEach(method -> contract.add(method, empty));
    return contract;
  }

  private void add(MethodDescriptor method, Function<Descriptor, Message> empty) {
    if (method.isClientStreaming() || method.isServerStreaming()) {
      throw new IllegalArgumentException(
          method.getFullName() + " streams, but a method must have one request and one reply");
    }
    boolean isQuery = method.getOptions().getIdempotencyLevel() == IdempotencyLevel.NO_SIDE_EFFECTS;
    Method other =
        byType.put(
            method.getInputType().getFullName(),
            new Method(
                method.getName(),
                isQuery,
                empty.apply(method.getInputType()),
                empty.apply(method.getOutputType())));
    if (other != null) {
      throw new IllegalArgumentException(
          other.name() + " and " + method.getName() + " need a type of request each");
    }
  }

  private static Message empty(Descriptor type, ClassLoader classes) {
    try {
      return (Message)
          classes
              .loadClass(GeneratorNames.getBytecodeClassName(type))
              .getMethod("getDefaultInstance")
              .invoke(null);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("there is no generated class of " + type.getFullName(), e);
    }
  }

  /** The machine's. */
  public String name() {
    return name;
  }

  /** The .proto file that declares the service. */
  public FileDescriptor schema() {
    return declaration.getFile();
  }

  /** The service as that file declares it. */
  public ServiceDescriptor service() {
    return declaration;
  }

  /** Whether requests may have the size of API level 2. */
  public boolean takesLargeRequests() {
    return takesLargeRequests;
  }

  /** In the order of the .proto file. */
  public List<Method> methods() {
    return List.copyOf(byType.values());
  }

  /**
   * By the full name of its request's type; throws {@link IllegalArgumentException} if there is
   * none.
   */
  public Method command(String type) {
    return method(type, false);
  }

  /**
   * By the full name of its request's type; throws {@link IllegalArgumentException} if there is
   * none.
   */
  public Method query(String type) {
    return method(type, true);
  }

  private Method method(String type, boolean isQuery) {
    Method method = byType.get(type);
    if (method == null || method.isQuery() != isQuery) {
      throw new IllegalArgumentException(
          name + " has no " + (isQuery ? "query " : "command ") + type);
    }
    return method;
  }
}
