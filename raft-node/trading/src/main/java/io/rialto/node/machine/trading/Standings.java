package io.rialto.node.machine.trading;

import com.google.protobuf.ByteString;
import io.rialto.machine.Messages;
import io.rialto.proto.calls.Portfolio;
import io.rialto.proto.calls.RankedAccount;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/** Sorts accounts by return, and keeps the best. Not changed once it is built. */
final class Standings {
  /**
   * An account, kept as bytes to save heap; {@code depositedCents} is 0 if its return is unknown.
   */
  private record Line(long profitCents, long depositedCents, ByteString account) {
    static Line of(RankedAccount account) {
      Portfolio portfolio = account.getPortfolio();
      return new Line(
          portfolio.hasProfitCents() ? portfolio.getProfitCents() : 0,
          portfolio.hasReturnPpm() ? portfolio.getGrossDepositsCents() : 0,
          account.toByteString());
    }

    /** Compares the two fractions exactly, by their cross products of 128 bits. */
    static int bestFirst(Line one, Line other) {
      if (one.depositedCents == 0 || other.depositedCents == 0) {
        return Long.signum(other.depositedCents) - Long.signum(one.depositedCents);
      }
      int high =
          Long.compare(
              Math.multiplyHigh(other.profitCents, one.depositedCents),
              Math.multiplyHigh(one.profitCents, other.depositedCents));
      return high != 0
          ? high
          : Long.compareUnsigned(
              other.profitCents * one.depositedCents, one.profitCents * other.depositedCents);
    }
  }

  private final List<Line> lines = new ArrayList<>();

  /** Takes the accounts that {@code source} hands to its argument, in the order of their names. */
  Standings(Consumer<Consumer<RankedAccount>> source) {
    source.accept(
        account -> {
          lines.add(Line.of(account));
          if (lines.size() == 2 * MachineLimits.RANKED_MAX) {
            keepBest();
          }
        });
    keepBest();
  }

  /** The sort is stable. */
  private void keepBest() {
    lines.sort(Line::bestFirst);
    lines.subList(Math.min(lines.size(), MachineLimits.RANKED_MAX), lines.size()).clear();
  }

  int size() {
    return lines.size();
  }

  /** With its rank; places count from 0. */
  RankedAccount at(int place) {
    RankedAccount account = Messages.parse(RankedAccount.parser(), lines.get(place).account);
    return account.toBuilder().setRank(rankOf(account)).build();
  }

  /** 0 if its return is unknown, or not among the best. */
  int rankOf(RankedAccount account) {
    Line line = Line.of(account);
    // The search never finds, and so ends before the first of the equal ones.
    int rank =
        -Collections.binarySearch(
            lines, line, (each, sought) -> Line.bestFirst(each, sought) < 0 ? -1 : 1);
    return line.depositedCents == 0 || rank > size() ? 0 : rank;
  }
}
