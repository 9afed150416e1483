package io.rialto.node.store;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.security.SecureRandom;

/** Hashes keys for structures in memory. It differs between processes, and influences no result. */
final class KeyHash {
  /** Random, so that users cannot choose keys that collide. */
  private static final long MULTIPLIER = new SecureRandom().nextLong() | 1;

  /** 2 to the 64th divided by the golden ratio: it scatters well, whatever was drawn above. */
  private static final long SCATTER = 0x9E3779B97F4A7C15L;

  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.nativeOrder());

  private KeyHash() {}

  static long of(byte[] key) {
    long hash = mix(key.length);
    int at = 0;
    for (; at + Long.BYTES <= key.length; at += Long.BYTES) {
      hash = mix(hash + (long) LONG.get(key, at));
    }
    long rest = 0;
    for (; at < key.length; at++) {
      rest = (rest << Byte.SIZE) | (key[at] & 0xFF);
    }
    return fold(mix(hash + rest), SCATTER);
  }

  private static long mix(long value) {
    return fold(value, MULTIPLIER);
  }

  /** Both halves of the product, so that every bit of the value reaches every bit of the result. */
  private static long fold(long value, long factor) {
    return (value * factor) ^ Math.multiplyHigh(value, factor);
  }
}
