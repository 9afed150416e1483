package io.rialto.node.trading;

import com.google.protobuf.Message;
import io.rialto.node.machine.chassis.Feature;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.trading.DeclaredCall;
import io.rialto.node.machine.trading.TradingStatus;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.Waiting;
import io.rialto.proto.calls.Company;
import io.rialto.proto.calls.HaltSymbolRequest;
import io.rialto.proto.calls.MakeTransferRequest;
import io.rialto.proto.calls.PlaceOrderRequest;
import io.rialto.proto.calls.SettleSymbolRequest;
import io.rialto.proto.calls.SplitSymbolRequest;
import io.rialto.proto.calls.TakeBackDepositRequest;
import io.rialto.proto.trading.Command;
import java.util.List;
import java.util.Optional;

/**
 * A command of calls.proto. It keeps the parsed message, and not its bytes.
 *
 * @param namesake the company whose name it may have in place of a symbol
 */
record TypedCommand<Q extends Message>(
    String user, DeclaredCall<Q> declared, Q message, Optional<Company> namesake)
    implements TradingRequest {

  /** Throws {@link IllegalArgumentException} if the command is malformed. */
  static <Q extends Message> TypedCommand<Q> parse(DeclaredCall<Q> declared, Command command) {
    return new TypedCommand<>(
        command.getUser(),
        declared,
        TypedCalls.parse(declared, command.getCall()),
        Optional.empty());
  }

  TypedCommand<Q> withNamesake(Optional<Company> company) {
    return new TypedCommand<>(user, declared, message, company);
  }

  /** Whether it halts, splits or settles its symbol, which succeeds for one that nobody trades. */
  boolean actsOnAnySymbol() {
    return message instanceof HaltSymbolRequest
        || message instanceof SplitSymbolRequest
        || message instanceof SettleSymbolRequest;
  }

  /** What the storage format must have. */
  Feature feature() {
    return declared.feature(message);
  }

  @Override
  public String symbol() {
    return declared.symbolOf(message);
  }

  @Override
  public boolean needsQuote(ReplicatedMachine replica) {
    return declared.needsQuote(message)
        || (isOrder() && TradingStatus.of(replica.standing()).fillsAtNextPrice());
  }

  @Override
  public boolean isWorthAQuote(List<Waiting> before, StateReader state, long logTime) {
    return declared.isWorthAQuote(message, user, state)
        && before.stream().noneMatch(this::takesMyClientId);
  }

  private boolean takesMyClientId(Waiting earlier) {
    return !earlier.isLookup()
        && message instanceof PlaceOrderRequest order
        && earlier.request() instanceof TypedCommand<?> typed
        && typed.message() instanceof PlaceOrderRequest first
        && first.getClientId().equals(order.getClientId());
  }

  @Override
  public boolean isOrder() {
    return message instanceof PlaceOrderRequest;
  }

  @Override
  public boolean mayAddOrder(ReplicatedMachine replica) {
    try (StateView view = replica.briefView()) {
      return declared.mayAddOrder(message, user, view);
    }
  }

  @Override
  public boolean mayAddPendingOrder() {
    return false;
  }

  @Override
  public boolean mayBuy() {
    return isOrder();
  }

  @Override
  public boolean isSummary() {
    return false;
  }

  @Override
  public boolean searchesReceipts() {
    return message instanceof TakeBackDepositRequest;
  }

  @Override
  public boolean isAdministrative() {
    return declared.isForAdministrators();
  }

  @Override
  public boolean mayHaveId() {
    return true;
  }

  @Override
  public boolean isIdTaken(StateReader state) {
    return declared.isIdTaken(message, user, state);
  }

  @Override
  public String warning(ReplicatedMachine replica) {
    return message instanceof MakeTransferRequest transfer && transfer.getType().equals("deposit")
        ? DepositWarning.of(user, replica)
        : "";
  }
}
