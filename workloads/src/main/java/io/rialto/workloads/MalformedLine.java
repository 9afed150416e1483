package io.rialto.workloads;

/**
 * A line that cannot be sent.
 *
 * @param text what stands there, shortened, printable
 * @param reason which value breaks which rule
 * @param ambiguous whether an amount in it can be read in two ways, as in {@code ADD,alice,53,10}
 */
public record MalformedLine(long place, long number, String text, String reason, boolean ambiguous)
    implements WorkloadLine {

  /** A line without a number of its own. */
  public MalformedLine(long number, String text, String reason) {
    this(number, number, text, reason, false);
  }

  /** Whether its only fault is an amount that is negative, zero or too large. */
  public boolean isOutOfRange() {
    return reason.endsWith(WrittenAmount.OUT_OF_RANGE);
  }

  @Override
  public String toString() {
    return WorkloadLine.name(place, number) + ": " + reason + ": " + text;
  }
}
