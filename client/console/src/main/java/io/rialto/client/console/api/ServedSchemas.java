package io.rialto.client.console.api;

import io.rialto.client.cli.JarSchema;
import io.rialto.client.cli.MachineJson;
import io.rialto.client.cli.MachineVerbs;
import io.rialto.client.cli.SchemaInForce;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.machine.plugin.Contract;
import io.rialto.proto.cluster.NodeStatus;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import tools.jackson.databind.node.ObjectNode;

/**
 * The schema whose methods a gateway serves: that of the jar in force, or trading's. It follows the
 * nodes' status, and asks them at once when a call does not fit. Thread-safe.
 */
public final class ServedSchemas {
  static final String UNHEARD = "no node has said yet which jar is in force";

  private final RialtoClient nodes;
  private volatile List<String> endpoints;
  private volatile State state;
  private volatile Specification specification;
  private CompletableFuture<State> asking = CompletableFuture.completedFuture(null);

  private record Specification(Contract of, String text) {}

  /** A schema, ready for JSON. */
  record Served(JarSchema jar, MachineJson json) {
    Served(JarSchema jar) {
      this(jar, MachineJson.of(jar.contract()));
    }

    Contract contract() {
      return jar.contract();
    }

    boolean isTrading() {
      return !MachineVerbs.isCustom(contract());
    }
  }

  /**
   * @param previous what was in force before, for retries of commands that it has applied
   * @param doubt why no call may be encoded with the current one
   * @param isFixed whether the nodes have said that they have no jar
   */
  record State(Served current, Optional<Served> previous, Optional<String> doubt, boolean isFixed) {

    /** Whether this may be a method of a state machine that no node has told of yet. */
    boolean mayLack(String name) {
      return !isFixed
          && current.isTrading()
          && current.contract().methods().stream().noneMatch(method -> method.name().equals(name));
    }
  }

  /**
   * @param file a jar that may be the one in force; without one, trading's typed calls are served
   *     until a node says otherwise
   */
  public ServedSchemas(RialtoClient nodes, List<String> endpoints, Optional<JarSchema> file) {
    this.nodes = nodes;
    this.endpoints = endpoints;
    JarSchema first = file.orElseGet(() -> new JarSchema("", MachineVerbs.tradingCalls(), 0));
    Optional<String> doubt = first.digest().isEmpty() ? Optional.empty() : Optional.of(UNHEARD);
    state = new State(new Served(first), Optional.empty(), doubt, false);
  }

  State state() {
    return state;
  }

  /** The OpenAPI document of the current schema, which is written once for each. */
  byte[] specification() throws IOException {
    Contract contract = state.current().contract();
    Specification made = specification;
    if (made == null || !made.of().equals(contract)) {
      made = new Specification(contract, OpenApi.of(contract));
      specification = made;
    }
    return made.text().getBytes(StandardCharsets.UTF_8);
  }

  /**
   * Tells the page which state machine it shows. It puts nothing while that is unknown. The digest
   * changes with the jar.
   */
  public void putStateMachine(ObjectNode about) {
    State now = state;
    if (!now.current().isTrading() || now.doubt().isPresent()) {
      about
          .putObject("stateMachine")
          .put("kind", "custom")
          .put("name", now.current().isTrading() ? "" : ServiceForms.name(now.current().contract()))
          .put("digest", now.current().jar().digest())
          .put("fault", now.doubt().orElse(""));
    } else if (now.isFixed()) {
      about.putObject("stateMachine").put("kind", "trading");
    }
  }

  /** Empty for trading. After a change of the jar, the one that takes the larger requests. */
  public Optional<Contract> custom() {
    State now = state;
    Served served =
        now.previous().filter(old -> old.contract().takesLargeRequests()).orElse(now.current());
    return served.isTrading() ? Optional.empty() : Optional.of(served.contract());
  }

  /** Takes in the latest status of each endpoint that answers. Does not block. */
  public void observe(Map<String, NodeStatus> statuses) {
    if (!statuses.isEmpty()) {
      endpoints = List.copyOf(statuses.keySet());
      var unused = learn(() -> SchemaInForce.from(nodes, statuses, known()));
    }
  }

  /** Completes once the nodes have been asked; if they do not answer, the state stays. */
  CompletableFuture<State> refresh() {
    State now = state;
    return now.isFixed()
        ? CompletableFuture.completedFuture(now)
        : learn(() -> SchemaInForce.ask(nodes, endpoints, known()));
  }

  private Optional<JarSchema> known() {
    return Optional.of(state.current().jar());
  }

  /** One question at a time, however many calls do not fit. */
  private synchronized CompletableFuture<State> learn(
      Supplier<CompletableFuture<Optional<JarSchema>>> question) {
    if (asking.isDone()) {
      asking =
          question
              .get()
              .handle(
                  (answer, failure) -> {
                    state = failure == null ? answered(answer) : failed(failure);
                    return state;
                  });
    }
    return asking.copy();
  }

  private State answered(Optional<JarSchema> inForce) {
    State now = state;
    if (inForce.isEmpty() || inForce.get().digest().equals(now.current().jar().digest())) {
      return new State(now.current(), now.previous(), Optional.empty(), inForce.isEmpty());
    }
    boolean wasInForce = now.doubt().isEmpty() && !now.current().isTrading();
    return new State(
        new Served(inForce.get()),
        wasInForce ? Optional.of(now.current()) : Optional.empty(),
        Optional.empty(),
        false);
  }

  /** Nodes of 0.5.0 do not check a call's schema either, so nothing may be sent to them. */
  private State failed(Throwable failure) {
    State now = state;
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return cause instanceof SchemaInForce.NotServedException
        ? new State(now.current(), now.previous(), Optional.of(cause.getMessage()), false)
        : now;
  }
}
