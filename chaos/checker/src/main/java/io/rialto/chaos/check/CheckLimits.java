package io.rialto.chaos.check;

/** All bounds of the checker. */
final class CheckLimits {

  /** How many doubts of one kind are put into words; one cause can make thousands. */
  static final int DOUBTS_PER_KIND_MAX = 5;

  /** How much of two audit logs is shown around the place where they differ. */
  static final int DIFFERENCE_BYTES_SHOWN = 200;

  /** Reasons of rejections that are counted apart, for one method or condition. */
  static final int REASONS_MAX = 32;

  /** Conditions on the fields of one method's request. */
  static final int FIELD_CONDITIONS_MAX = 64;

  /** Calls of which a smaller share has succeeded count as not covered. */
  static final int SUCCESS_PERCENT_MIN = 1;

  private CheckLimits() {}
}
