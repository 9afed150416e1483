package io.rialto.node.ingress.methods;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors;
import io.grpc.HandlerRegistry;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.rialto.node.application.DeclaredService;
import io.rialto.node.ingress.call.Refusals;
import io.rialto.node.ingress.policy.UnparsedMessages;
import io.rialto.node.sequencer.Refusal;
import io.rialto.proto.trading.TradingGrpc;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The methods of the code in force. gRPC asks here for each method that is not the node's own, and
 * reflection asks for each of its calls, so both follow an upgrade at once. Thread-safe.
 */
public final class MethodRegistry extends HandlerRegistry implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(MethodRegistry.class);

  /** The definition is empty if the service has the name of one of the node's. */
  private record Served(
      Descriptors.ServiceDescriptor schema, Optional<ServerServiceDefinition> definition) {}

  private final DeclaredService service;
  private final Envelope envelope;
  private final FeedStreams streams;
  private final Reflection reflection;
  private final Set<String> nodeServices;
  private volatile Served served;

  /**
   * @param guarded all of the node's own services, behind the policy
   * @param threads on which nothing blocks
   */
  public MethodRegistry(
      DeclaredService service,
      List<ServerServiceDefinition> guarded,
      Refusals refusals,
      Executor threads) {
    this.service = service;
    envelope = Envelope.among(guarded, refusals);
    streams = new FeedStreams(envelope, threads);
    reflection = new Reflection(guarded);
    nodeServices =
        guarded.stream()
            .map(own -> own.getServiceDescriptor().getName())
            .collect(Collectors.toUnmodifiableSet());
  }

  /** Begins the periodic work, which ends with the timer. */
  public void start(ScheduledExecutorService timer) {
    Future<?> unused = timer.scheduleWithFixedDelay(streams::endOverdue, 1, 1, TimeUnit.SECONDS);
  }

  /** Ends the streams, so that their clients move to another node. */
  @Override
  public void close() {
    streams.close();
  }

  @Override
  public ServerMethodDefinition<?, ?> lookupMethod(String fullName, String authority) {
    return inForce().map(definition -> definition.getMethod(fullName)).orElse(null);
  }

  @Override
  public List<ServerServiceDefinition> getServices() {
    return inForce().stream().toList();
  }

  private Optional<ServerServiceDefinition> inForce() {
    Descriptors.ServiceDescriptor schema = service.descriptor();
    Served last = served;
    if (last == null || !last.schema().equals(schema)) {
      last = new Served(schema, define(schema));
      served = last;
    }
    return last.definition();
  }

  private Optional<ServerServiceDefinition> define(Descriptors.ServiceDescriptor schema) {
    if (nodeServices.contains(schema.getFullName())) {
      LOG.warn(
          "the state machine's service is not served as {}, which is the node's own;"
              + " give its schema another package",
          schema.getFullName());
      return Optional.empty();
    }
    List<ServerMethodDefinition<InputStream, InputStream>> methods =
        schema.getMethods().stream().map(this::define).toList();
    ServiceDescriptor.Builder described =
        ServiceDescriptor.newBuilder(schema.getFullName())
            .setSchemaDescriptor(reflection.schemaOf(schema.getFile()));
    methods.forEach(method -> described.addMethod(method.getMethodDescriptor()));
    ServerServiceDefinition.Builder definition = ServerServiceDefinition.builder(described.build());
    methods.forEach(definition::addMethod);
    return Optional.of(definition.build());
  }

  private ServerMethodDefinition<InputStream, InputStream> define(
      Descriptors.MethodDescriptor method) {
    return ServerMethodDefinition.create(
        MethodDescriptor.newBuilder(new UnparsedMessages(), new UnparsedMessages())
            .setFullMethodName(
                MethodDescriptor.generateFullMethodName(
                    method.getService().getFullName(), method.getName()))
            .setType(method.isServerStreaming() ? MethodType.SERVER_STREAMING : MethodType.UNARY)
            .build(),
        (call, headers) -> start(method, call, headers));
  }

  private ServerCall.Listener<InputStream> start(
      Descriptors.MethodDescriptor method,
      ServerCall<InputStream, InputStream> call,
      Metadata headers) {
    Translation translation = new Translation(service, method, new RequestHeaders(headers));
    if (method.isServerStreaming()) {
      return streams.start(call, translation);
    }
    boolean isCommand = translation.isCommand();
    Function<ByteString, InputStream> wrap =
        isCommand
            ? request -> TradingGrpc.getExecuteMethod().streamRequest(translation.command(request))
            : request -> TradingGrpc.getQueryMethod().streamRequest(translation.query(request));
    Response response = new Response(call);
    EnvelopeCall inner =
        new EnvelopeCall(
            isCommand ? envelope.execute() : envelope.query(),
            call,
            translation,
            call::request,
            response::end);
    return new RequestListener(
        inner.start(),
        wrap,
        fault -> response.end(envelope.refuse(Refusal.invalid(fault), translation)));
  }
}
