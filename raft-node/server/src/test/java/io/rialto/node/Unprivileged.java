package io.rialto.node;

import com.sun.jna.LastErrorException;
import com.sun.jna.Library;
import com.sun.jna.Native;
import com.sun.jna.Platform;

/**
 * Subjects the calling thread to file permissions, also as root. Linux keeps capabilities for each
 * thread, so other tests are not affected.
 */
public final class Unprivileged {
  private static final int CAPABILITY_VERSION_3 = 0x20080522;
  private static final int CAP_DAC_OVERRIDE = 1 << 1;
  private static final int CAP_DAC_READ_SEARCH = 1 << 2;
  private static final int PR_GET_SECUREBITS = 27;
  private static final int PR_SET_SECUREBITS = 28;

  /** Without it, access(2) answers for root's permitted capabilities, not its effective ones. */
  private static final int SECBIT_NO_SETUID_FIXUP = 1 << 2;

  private interface Libc extends Library {
    void capget(int[] header, int[] sets) throws LastErrorException;

    void capset(int[] header, int[] sets) throws LastErrorException;

    int prctl(int option, long second, long third, long fourth, long fifth)
        throws LastErrorException;
  }

  private Unprivileged() {}

  /** Lasts until the same thread closes the result. */
  public static AutoCloseable enter() {
    if (!Platform.isLinux()) {
      return () -> {};
    }
    Libc libc = Native.load("c", Libc.class);
    int[] header = {CAPABILITY_VERSION_3, 0};
    // Effective, permitted and inheritable: their low words, then their high words.
    int[] before = new int[6];
    libc.capget(header, before);
    int[] reduced = before.clone();
    reduced[0] &= ~(CAP_DAC_OVERRIDE | CAP_DAC_READ_SEARCH);
    if (reduced[0] == before[0]) {
      return () -> {};
    }
    int secureBits = libc.prctl(PR_GET_SECUREBITS, 0, 0, 0, 0);
    libc.prctl(PR_SET_SECUREBITS, secureBits | SECBIT_NO_SETUID_FIXUP, 0, 0, 0);
    libc.capset(header, reduced);
    return () -> {
      libc.capset(header, before);
      libc.prctl(PR_SET_SECUREBITS, secureBits, 0, 0, 0);
    };
  }
}
