package io.rialto.quoteproxy.simulator;

import io.rialto.proto.shape.SymbolSpelling;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Prices that nobody can predict without the seed: a geometric Brownian motion for each symbol,
 * whose expected future price is always the present one.
 *
 * <p>A price is a function of seed, symbol and millisecond, so neither requests nor restarts affect
 * it. The path is a Brownian bridge, halved down to that millisecond, and each midpoint is drawn
 * with HMAC-SHA256. Any change here makes the prices of running contests jump. Thread-safe.
 */
public final class ContestPrices {
  private static final String HMAC = "HmacSHA256";
  private static final Pattern SEED = Pattern.compile("([0-9]{1,15}) ([0-9a-f]{64})\\s*");
  private static final int SEED_FILE_BYTES_MAX = 128;

  /** About 35 years. Prices stand still before and after. */
  private static final long SPAN_MILLIS = 1L << 40;

  /** Of the logarithm of a price: a standard deviation of 3 % a day. */
  private static final double VARIANCE_PER_MILLI = 0.03 * 0.03 / 86_400_000;

  /** So high that the move of a few seconds exceeds the rounding to cents. */
  private static final double START_CENTS_MIN = 100_00;

  private static final double START_CENTS_MAX = 500_00;

  private final long startMillis;
  private final SecretKeySpec key;

  ContestPrices(long startMillis, byte[] secret) {
    this.startMillis = startMillis;
    key = new SecretKeySpec(secret, HMAC);
  }

  /** From a file with the start in Unix milliseconds, a space and 64 hexadecimal digits. */
  public static ContestPrices read(Path file) throws IOException {
    boolean isReadable = Files.isRegularFile(file) && Files.size(file) <= SEED_FILE_BYTES_MAX;
    Matcher seed =
        SEED.matcher(isReadable ? Files.readString(file, StandardCharsets.ISO_8859_1) : "");
    if (!seed.matches()) {
      throw new IOException(
          "the contest's seed " + file + " is missing or damaged: restore your copy of it");
    }
    return new ContestPrices(Long.parseLong(seed.group(1)), HexFormat.of().parseHex(seed.group(2)));
  }

  long priceCents(String symbol, long timeMillis) {
    Draws draws = new Draws(mac(), SymbolSpelling.canonical(symbol));
    long elapsed = Math.max(0, Math.min(timeMillis - startMillis, SPAN_MILLIS - 1));
    double start = START_CENTS_MIN + (START_CENTS_MAX - START_CENTS_MIN) * uniform(draws.bits(0));
    // Without the second term the mean would rise, and holding anything would beat cash.
    double growth =
        Math.sqrt(VARIANCE_PER_MILLI) * walk(draws, elapsed) - VARIANCE_PER_MILLI * elapsed / 2;
    return Math.max(1, Math.round(start * StrictMath.exp(growth)));
  }

  /** A Brownian motion with a variance of 1 per millisecond. */
  private static double walk(Draws draws, long elapsed) {
    long from = 0;
    double left = 0;
    double right = Math.sqrt((double) SPAN_MILLIS) * draws.normal(SPAN_MILLIS);
    for (long half = SPAN_MILLIS / 2; from != elapsed; half /= 2) {
      double middle = (left + right) / 2 + Math.sqrt(half / 2.0) * draws.normal(from + half);
      if (elapsed < from + half) {
        right = middle;
      } else {
        left = middle;
        from += half;
      }
    }
    return left;
  }

  /** Above 0, and at most 1. */
  private static double uniform(ByteBuffer bits) {
    return ((bits.getLong() >>> 11) + 1) * 0x1p-53;
  }

  private Mac mac() {
    try {
      Mac mac = Mac.getInstance(HMAC);
      mac.init(key);
      return mac;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java has " + HMAC, e);
    }
  }

  /** A symbol's random numbers, one for each millisecond. */
  private record Draws(Mac mac, String symbol) {
    ByteBuffer bits(long elapsed) {
      return ByteBuffer.wrap(
          mac.doFinal((elapsed + " " + symbol).getBytes(StandardCharsets.UTF_8)));
    }

    /** By the Box-Muller transform. */
    double normal(long elapsed) {
      ByteBuffer bits = bits(elapsed);
      double radius = Math.sqrt(-2 * StrictMath.log(uniform(bits)));
      return radius * StrictMath.cos(2 * Math.PI * uniform(bits));
    }
  }
}
