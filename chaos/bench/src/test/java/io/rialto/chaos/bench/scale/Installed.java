package io.rialto.chaos.bench.scale;

import static org.junit.jupiter.api.Assumptions.abort;

import io.rialto.chaos.bench.BenchException;

/** Programs that a test needs. */
final class Installed {
  private Installed() {}

  static String orSkip(String program, String debianPackage) {
    try {
      return Processes.find(program, debianPackage);
    } catch (BenchException missing) {
      return abort(missing.getMessage());
    }
  }
}
