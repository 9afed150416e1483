package io.rialto.quoteproxy.legacy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rialto.chaos.fuzz.FuzzTarget;
import io.rialto.proto.shape.ShapeLimits;
import java.math.BigDecimal;
import java.util.List;

/** A line from the quote server. An accepted quote is the one requested, at the price written. */
public final class QuoteReplyTarget implements FuzzTarget {
  private static final LegacyRequest REQUEST = new LegacyRequest("ABC", "alice");

  @Override
  public List<byte[]> seeds() {
    return List.of(
        "123.45,ABC,alice,1798230373318,IRrR7UeTO35kSWUgG0QJKmB35sL27FKM7AVhP5qpjCg="
            .getBytes(ISO_8859_1),
        "0.1,ABC,alice,1,k".getBytes(ISO_8859_1));
  }

  @Override
  public boolean accepts(byte[] input) {
    LegacyQuote quote;
    try {
      quote = ReplyCheck.check(REQUEST, input);
    } catch (SourceException refused) {
      assertEquals(SourceException.Kind.REFUSED, refused.kind());
      assertTrue(refused.getMessage().chars().noneMatch(Character::isISOControl));
      return false;
    }
    String line = new String(input, ISO_8859_1);
    String price = line.substring(0, line.indexOf(','));
    assertEquals(new BigDecimal(price).movePointRight(2).longValueExact(), quote.priceCents());
    assertTrue(quote.priceCents() >= 1 && quote.priceCents() <= ShapeLimits.AMOUNT_CENTS_MAX);
    assertEquals(
        price + ",ABC,alice," + quote.quoteServerTimeMillis() + "," + quote.cryptokey(), line);
    return true;
  }
}
