package io.rialto.client.cli.roster;

import static io.rialto.client.cli.roster.RosterLimits.ROSTER_FAULTS_SHOWN;

import java.util.List;

/** Why a roster cannot be imported, for the teacher: one fault a line. It may have real names. */
public final class RosterException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  RosterException(String fault) {
    super(fault);
  }

  RosterException(int line, String fault) {
    this("line " + line + ": " + fault);
  }

  static void throwIfAny(List<String> faults) {
    int more = faults.size() - ROSTER_FAULTS_SHOWN;
    if (!faults.isEmpty()) {
      throw new RosterException(
          String.join("\n", faults.stream().limit(ROSTER_FAULTS_SHOWN).toList())
              + (more > 0 ? "\nand " + more + " more" : ""));
    }
  }
}
