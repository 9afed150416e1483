package io.rialto.node.plugged;

import com.google.protobuf.Message;
import io.rialto.machine.Context;
import io.rialto.machine.Service;
import io.rialto.machine.plugin.Contract;
import io.rialto.machine.plugin.MachineJar;
import io.rialto.machine.plugin.RuleGuard;
import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.chassis.Body;
import io.rialto.node.machine.chassis.ChassisLimits;
import io.rialto.node.machine.chassis.Code;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.Interruption;
import io.rialto.node.machine.chassis.Machine;
import io.rialto.node.machine.chassis.MachineMark;
import io.rialto.node.machine.chassis.Numbering;
import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.machine.chassis.StoredCode;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.statemachine.HostedMachine;
import io.rialto.node.statemachine.RuleTimes;
import io.rialto.node.statemachine.Takeovers;
import io.rialto.node.store.StoreException;
import io.rialto.proto.shape.JarDigests;
import io.rialto.proto.trading.MachineCall;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.jar.Attributes;
import java.util.jar.JarInputStream;
import java.util.jar.Manifest;

/**
 * A custom state machine, as a program was configured with it. The configured code runs only on
 * rows that hold no jar: from storage format 6 on the rows' own jar does ({@link StoredCode}). Any
 * thread.
 */
public final class Plugged implements HostedMachine {
  private final Rules configured;
  private final Optional<Code> code;
  private final RuleWatch watch;
  private final Takeovers takeovers;
  private final String acceptedInTakeover;
  private final Map<String, Rules> loaded = new ConcurrentHashMap<>();
  private volatile Rules inForce;
  private volatile Witnessed witnessed = new Witnessed("", 0);

  /** This process has seen a jar apply every entry from an index on. */
  private record Witnessed(String digest, long firstIndex) {}

  /**
   * A service without a jar, which cannot be stored. Throws {@link IllegalArgumentException} if its
   * API cannot be carried.
   */
  public Plugged(Service service) {
    this(service, new RuleWatch(System::nanoTime));
  }

  public Plugged(Service service, RuleWatch watch) {
    this(new Rules(service), Optional.empty(), watch, new Takeovers(), "");
  }

  private Plugged(
      Rules configured,
      Optional<Code> code,
      RuleWatch watch,
      Takeovers takeovers,
      String acceptedInTakeover) {
    this.configured = configured;
    this.code = code;
    this.watch = watch;
    this.takeovers = takeovers;
    this.acceptedInTakeover = acceptedInTakeover;
    this.inForce = configured;
  }

  /** Throws {@link IllegalArgumentException} if the jar cannot be read. */
  public static Plugged of(MachineJar jar) {
    try {
      return of(new Rules(jar.service()), new Code(Files.readAllBytes(jar.path())));
    } catch (IOException e) {
      throw new IllegalArgumentException(jar.path() + " cannot be read: " + e, e);
    }
  }

  /** Throws {@link IllegalArgumentException} if the jar cannot be used. */
  public static Plugged of(Code jar) {
    return of(Rules.of(jar), jar);
  }

  private static Plugged of(Rules rules, Code jar) {
    return new Plugged(
        rules, Optional.of(jar), new RuleWatch(System::nanoTime), new Takeovers(), "");
  }

  @Override
  public Plugged with(Takeovers known) {
    return new Plugged(configured, code, watch, known, acceptedInTakeover);
  }

  /** The same, whose jar may take over with an incompatible schema if it has this digest. */
  public Plugged acceptingIncompatible(String digest) {
    return new Plugged(configured, code, watch, takeovers, digest);
  }

  /** The configured jar's. */
  public Service service() {
    return configured.service();
  }

  /** The configured jar's. */
  public Contract contract() {
    return configured.contract();
  }

  public Rules configured() {
    return configured;
  }

  /** The code that applies entries at the moment. */
  public Rules inForce() {
    return inForce;
  }

  RuleWatch watch() {
    return watch;
  }

  @Override
  public Decoder newDecoder() {
    return (logged, version) ->
        new PluggedCommand(logged.getUser(), logged.getNumber(), logged.getCall());
  }

  @Override
  public List<Contract.Method> methods() {
    return inForce.methods();
  }

  @Override
  public List<String> hungRules() {
    return watch.hung();
  }

  @Override
  public boolean blocksTheLog() {
    return watch.blocksTheLog();
  }

  @Override
  public long rulesCompleted() {
    return watch.progress().count();
  }

  @Override
  public void onRuleProgress(Runnable listener) {
    watch.progress().listen(listener);
  }

  @Override
  public RuleTimes ruleTimes(long logIndex) {
    return watch.progress().timesOf(logIndex);
  }

  @Override
  public Takeovers takeovers() {
    return takeovers;
  }

  @Override
  public Optional<Code> code() {
    return code;
  }

  @Override
  public Optional<String> whyUnfitFor(MachineMark rows, int format) {
    if (mark().version() < rows.version()) {
      return Optional.of("the jar is " + mark() + ", and the rows have version " + rows.version());
    }
    if (code.isPresent() && code.get().bytes().length > PluggedLimits.JAR_BYTES_MAX) {
      return Optional.of(
          "the state machine's jar has %d bytes, over the limit of %d"
              .formatted(code.get().bytes().length, PluggedLimits.JAR_BYTES_MAX));
    }
    try {
      code.ifPresent(jar -> loaded.computeIfAbsent(jar.digest(), digest -> Rules.of(jar)));
      return configured.whyUnfitFor(format);
    } catch (IllegalArgumentException e) {
      return Optional.of(e.getMessage());
    }
  }

  @Override
  public Optional<String> whyIncompatible(String accepted) {
    String stored = jarInForce();
    return code.filter(jar -> !jar.digest().equals(stored))
        .filter(jar -> !JarDigests.names(accepted, jar.digest()))
        .flatMap(
            jar ->
                schemaFault(stored, jar)
                    .map(
                        fault ->
                            "the schema of jar %s %s. To use it anyway, give --accept-incompatible %s"
                                .formatted(jar, fault, Code.abbreviated(jar.digest()))));
  }

  private Optional<String> schemaFault(String stored, Code jar) {
    if (stored.isEmpty()) {
      return Optional.of("could not be compared: the cluster stores no jar");
    }
    try {
      List<String> changes = SchemaChanges.between(inForce.schema(), Rules.schemaOf(jar));
      // The text travels in a gRPC header, which has no room for all of them.
      return changes.stream()
          .findFirst()
          .map(
              first ->
                  "is incompatible with the one in force (%s%s)"
                      .formatted(first, changes.size() > 1 ? ", and more" : ""));
    } catch (IllegalArgumentException unusable) {
      return Optional.of("could not be compared: " + unusable.getMessage());
    }
  }

  @Override
  public Optional<String> whyNoTakeover() {
    // Without a stored jar, the halting entry brings the first one, and there are no rows of
    // another.
    return jarInForce().isEmpty() ? Optional.empty() : whyIncompatible(acceptedInTakeover);
  }

  @Override
  public String jarInForce() {
    return witnessed.digest();
  }

  @Override
  public boolean needsStoredJar() {
    return configured.isLevel2();
  }

  @Override
  public boolean hasClassPath() {
    byte[] bytes = code.map(Code::bytes).orElse(new byte[0]);
    try (JarInputStream jar = new JarInputStream(new ByteArrayInputStream(bytes), false)) {
      Manifest manifest = jar.getManifest();
      return manifest != null
          && manifest.getMainAttributes().containsKey(Attributes.Name.CLASS_PATH);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public MachineMark mark() {
    return configured.mark();
  }

  @Override
  public ChassisLimits chassisLimits() {
    return ChassisLimits.STANDARD;
  }

  @Override
  public Body.Form bodyForm() {
    return PluggedReply.FORM;
  }

  @Override
  public Machine build(Rows rows, Numbering numbering) {
    return new PluggedMachine(() -> putInForce(rows), watch, rows);
  }

  private Rules putInForce(StateReader rows) {
    String digest = StoredCode.digestIn(rows);
    Rules rules = rulesOf(digest, rows);
    loaded.keySet().removeIf(other -> !other.equals(digest));
    inForce = rules;
    witnessed = new Witnessed(digest, StoredCode.firstIndexOfNextJar(rows));
    return rules;
  }

  /** The field names of the jar that is in force in a view. */
  public CallText callText(StateReader view) {
    String digest = StoredCode.digestIn(view);
    Witnessed seen = witnessed;
    // Without a stored jar, this one may have replayed what was sent to another.
    long known =
        !digest.isEmpty() && seen.digest().equals(digest)
            ? seen.firstIndex()
            : StoredCode.firstIndexOfNextJar(view);
    return new CallText(
        rulesOf(digest, view).contract(), digest, StoredCode.firstIndexIn(view).orElse(known));
  }

  /** From the jar of a view to the configured one; empty if either is missing. Loads classes. */
  public Optional<List<String>> schemaChanges(StateReader view) {
    return StoredCode.in(view)
        .flatMap(stored -> code.map(jar -> SchemaChanges.between(stored, jar)));
  }

  /** The code that is in force in a view. */
  public Rules rulesIn(StateReader view) {
    return rulesOf(StoredCode.digestIn(view), view);
  }

  private Rules rulesOf(String digest, StateReader rows) {
    return digest.isEmpty()
        ? configured
        : loaded.computeIfAbsent(digest, wanted -> Rules.of(StoredCode.read(rows, wanted)));
  }

  @Override
  public Entry amended(Entry entry) {
    Optional<Takeovers.Takeover> takeover = takeovers.at(entry.index());
    try {
      return takeover.isEmpty() ? entry : takenOver(entry, takeover.get().read());
    } catch (IOException e) {
      throw new StoreException(
          "the jar that took over at entry " + entry.index() + " cannot be read", e);
    }
  }

  @Override
  public Entry takenOver(Entry entry) {
    return takenOver(entry, code.orElseThrow());
  }

  /**
   * The entry as a fixed jar applies it. An upgrade in it goes no further than that jar can, so the
   * previous jar can take a failed one back.
   */
  static Entry takenOver(Entry entry, Code jar) {
    MachineMark named = entry.machine();
    return entry.with(
        named == null
            ? null
            : new MachineMark(
                named.name(), Math.min(named.version(), Rules.of(jar).mark().version())),
        jar.part(0, jar.bytes().length));
  }

  /**
   * Answers a query by a view of the rows; throws {@link IllegalArgumentException} if it is none.
   */
  public Answer query(MachineCall call, Context context, StateReader view) {
    return query(call, context, view, Optional.empty());
  }

  /** The same; {@code awaited} is told what the query waits for, unless the rule rejects it. */
  public Answer query(
      MachineCall call, Context asked, StateReader view, Optional<Consumer<List<String>>> awaited) {
    Rules rules = rulesIn(view);
    rules.requireSize(call);
    Contract.Method method = rules.contract().query(call.getType());
    Message query = method.parseRequest(call.getBody());
    Service service = rules.service();
    // A query must not see time that the rules have not been told of: it could find a lease ended
    // that then goes on.
    Context context =
        Interruption.in(view)
            .filter(any -> rules.isLevel2())
            .map(
                open ->
                    new Context(
                        open.sinceMillis(), asked.user(), asked.isAdministrator(), asked.version()))
            .orElse(asked);
    PluggedRows rows = new PluggedRows(view, rules.isLevel2());
    RuleGuard.Rule rule =
        () -> {
          Message reply = service.query(query, context, rows);
          awaited.ifPresent(told -> told.accept(RuleGuard.awaits(service, query, context, rows)));
          return reply;
        };
    return watch.inQuery(
        method.name(), () -> ServiceCallGuard.ofQuery(service, method, rows, rule));
  }
}
