package bank;

import com.google.protobuf.Message;
import io.rialto.machine.Context;
import io.rialto.machine.Model;
import io.rialto.machine.Rejection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/** What the bank should answer, and the load of a chaos run. This class is correct. */
public final class BankModel implements Model {
  private static final List<String> NAMES = List.of("ada", "bob", "eve", "max", "zoe");

  private final Map<String, Long> balances = new HashMap<>();

  @Override
  public Message execute(Message command, Context context) throws Rejection {
    PayRequest pay = (PayRequest) command;
    if (pay.getCoins() <= 0) {
      throw new Rejection("BAD_AMOUNT", "not above zero");
    }
    if (pay.getCoins() > balance(pay.getFrom())) {
      throw new Rejection("TOO_FEW_COINS", "the payer has " + balance(pay.getFrom()));
    }
    balances.put(pay.getFrom(), balance(pay.getFrom()) - pay.getCoins());
    balances.put(pay.getTo(), balance(pay.getTo()) + pay.getCoins());
    return Receipt.newBuilder()
        .setPayerHas(balance(pay.getFrom()))
        .setPayeeHas(balance(pay.getTo()))
        .build();
  }

  @Override
  public Message query(Message query) {
    return Account.newBuilder().setCoins(balance(((BalanceRequest) query).getName())).build();
  }

  private long balance(String name) {
    return balances.getOrDefault(name, 100L);
  }

  @Override
  public Message nextCommand(RandomGenerator random) {
    return PayRequest.newBuilder()
        .setFrom(name(random))
        .setTo(name(random))
        .setCoins(random.nextInt(30))
        .build();
  }

  @Override
  public Message nextQuery(RandomGenerator random) {
    return BalanceRequest.newBuilder().setName(name(random)).build();
  }

  private static String name(RandomGenerator random) {
    return NAMES.get(random.nextInt(NAMES.size()));
  }
}
