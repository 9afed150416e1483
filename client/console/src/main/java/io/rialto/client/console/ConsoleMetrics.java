package io.rialto.client.console;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.rialto.client.console.api.Api;
import io.rialto.client.console.ops.Refusals.Reason;
import io.rialto.client.console.ops.ReplyMemory;
import io.rialto.client.sdk.CommandResult;
import java.util.Locale;

/**
 * What a console shows to Prometheus beside its memory. Nothing of the cluster: the nodes tell that
 * themselves, also when no console runs.
 */
final class ConsoleMetrics implements MeterBinder {
  private final ConsoleServer server;

  ConsoleMetrics(ConsoleServer server) {
    this.server = server;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    server.connections().bindTo(registry);
    Gauge.builder("rialto.console.viewers", server, ConsoleServer::viewers)
        .description("Pages that are open now.")
        .register(registry);
    Gauge.builder("rialto.console.api.streams", server.api(), Api::streams)
        .description("Event streams that are open now.")
        .register(registry);
    Gauge.builder("rialto.console.reply.bytes", ReplyMemory.OF_PROCESS, ReplyMemory::usedBytes)
        .description("Memory of large replies that clients have not read yet.")
        .register(registry);
    FunctionCounter.builder(
            "rialto.console.reply.refusals", ReplyMemory.OF_PROCESS, ReplyMemory::refusals)
        .description("Times that a large reply did not fit into that memory.")
        .register(registry);
    for (CommandResult.Kind kind : CommandResult.Kind.values()) {
      FunctionCounter.builder("rialto.console.api.answers", server.api(), api -> api.answered(kind))
          .description("Answers of the HTTP API.")
          .tag("kind", kind.name().toLowerCase(Locale.ROOT))
          .register(registry);
    }
    FunctionCounter.builder("rialto.console.api.rate.limited", server.api(), Api::rateLimited)
        .description("Requests to the HTTP API that exceeded a rate limit of their user's tier.")
        .register(registry);
    for (Reason reason : Reason.values()) {
      FunctionCounter.builder(
              "rialto.console.refusals", server.refusals(), all -> all.count(reason))
          .description("Requests that the console itself refused.")
          .tag("reason", reason.name().toLowerCase(Locale.ROOT))
          .register(registry);
    }
  }
}
