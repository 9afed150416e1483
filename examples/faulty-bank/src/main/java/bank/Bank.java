package bank;

import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.Message;
import io.rialto.machine.Context;
import io.rialto.machine.Rejection;
import io.rialto.machine.RowReader;
import io.rialto.machine.RowWriter;
import io.rialto.machine.ServiceV2;

/** The bank's rules, WITH A PLANTED BUG for docs/start/crash-recovery.md. Do not build on them. */
public final class Bank implements ServiceV2 {
  private static final String ACCOUNTS = "account/";
  private static final long OPENING_COINS = 100;

  @Override
  public ServiceDescriptor contract() {
    return BankProto.getDescriptor().findServiceByName("Bank");
  }

  @Override
  public Message execute(Message command, Context context, RowWriter rows) throws Rejection {
    PayRequest pay = (PayRequest) command;
    long payerHas = balance(pay.getFrom(), rows);
    long payeeHas = balance(pay.getTo(), rows);
    if (pay.getCoins() <= 0) {
      throw new Rejection("BAD_AMOUNT", "pay at least one coin");
    }
    if (pay.getCoins() > payerHas) {
      throw new Rejection("TOO_FEW_COINS", "the payer has " + payerHas + " coins");
    }
    save(pay.getFrom(), payerHas - pay.getCoins(), rows);
    save(pay.getTo(), payeeHas + pay.getCoins(), rows);
    return Receipt.newBuilder()
        .setPayerHas(balance(pay.getFrom(), rows))
        .setPayeeHas(balance(pay.getTo(), rows))
        .build();
  }

  @Override
  public Message query(Message query, Context context, RowReader rows) {
    return Account.newBuilder().setCoins(balance(((BalanceRequest) query).getName(), rows)).build();
  }

  private static long balance(String name, RowReader rows) {
    return rows.get(ACCOUNTS + name, Account.parser()).map(Account::getCoins).orElse(OPENING_COINS);
  }

  private static void save(String name, long coins, RowWriter rows) {
    rows.put(ACCOUNTS + name, Account.newBuilder().setCoins(coins).build());
  }
}
