package io.rialto.workloads.cli;

/** Exit codes of {@code replay} and {@code generate}. */
final class ExitCodes {

  /**
   * Every well-formed line was answered, a rejection being an answer; or the file was generated.
   */
  static final int DONE = 0;

  /**
   * Some well-formed line was not answered, a pipe stopped at a malformed line, or the audit log
   * could not be read or written.
   */
  static final int INCOMPLETE = 1;

  /**
   * Nothing was sent: bad options, a file that is unreadable or holds no command, no cluster, or a
   * malformed line.
   */
  static final int USAGE = 2;

  private ExitCodes() {}
}
