package io.rialto.client.cli.sheet;

/** What is wrong with a line, in words for whoever wrote the file. */
public final class MalformedException extends Exception {

  private static final long serialVersionUID = 1L;

  private final boolean ambiguous;

  public MalformedException(String reason) {
    this(reason, false);
  }

  /**
   * @param ambiguous whether an amount can be read in two ways
   */
  public MalformedException(String reason, boolean ambiguous) {
    super(reason, null, false, false);
    this.ambiguous = ambiguous;
  }

  public boolean isAmbiguous() {
    return ambiguous;
  }
}
