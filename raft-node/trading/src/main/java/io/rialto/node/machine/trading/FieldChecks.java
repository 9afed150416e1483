package io.rialto.node.machine.trading;

import io.rialto.proto.shape.ShapeLimits;
import java.util.List;
import java.util.Optional;

/** What is wrong with a field of a typed call, in words for its sender; empty if nothing is. */
final class FieldChecks {
  private FieldChecks() {}

  static Optional<String> unless(boolean holds, String fault) {
    return holds ? Optional.empty() : Optional.of(fault);
  }

  static Optional<String> clientId(String id) {
    return unless(
        !id.isEmpty()
            && id.length() <= MachineLimits.CLIENT_ID_LENGTH_MAX
            && id.chars().allMatch(c -> c >= ' ' && c <= '~'),
        "the client id must be 1 to "
            + MachineLimits.CLIENT_ID_LENGTH_MAX
            + " printable ASCII characters");
  }

  /** Of a person's own words. */
  static Optional<String> text(String field, String text, int lengthMax) {
    return unless(
        text.codePointCount(0, text.length()) <= lengthMax
            && text.chars().noneMatch(Character::isISOControl),
        field + " must be at most " + lengthMax + " characters, without control characters");
  }

  static Optional<String> oneOf(String field, String value, List<String> allowed) {
    return allowed.contains(value)
        ? Optional.empty()
        : Optional.of(field + " must be one of " + String.join(", ", allowed));
  }

  static Optional<String> within(String field, long value, long min, long max) {
    return value >= min && value <= max
        ? Optional.empty()
        : Optional.of(field + " must be " + min + " to " + max + ", not " + value);
  }

  static Optional<String> money(String field, long cents) {
    return cents >= ShapeLimits.AMOUNT_CENTS_MIN && cents <= ShapeLimits.AMOUNT_CENTS_MAX
        ? Optional.empty()
        : Optional.of(field + " must be 0.01 to " + Cents.text(ShapeLimits.AMOUNT_CENTS_MAX));
  }

  static Optional<String> moneyOrZero(String field, long cents) {
    return unless(
        cents >= 0 && cents <= ShapeLimits.AMOUNT_CENTS_MAX,
        field + " must be 0 to " + Cents.text(ShapeLimits.AMOUNT_CENTS_MAX));
  }

  static Optional<String> limit(int limit) {
    return limit == 0 ? Optional.empty() : within("limit", limit, 1, MachineLimits.PAGE_SIZE_MAX);
  }

  /** Of a list of orders or transfers. */
  static Optional<String> paging(String after, int limit) {
    return unless(
            after.isEmpty() || LogPosition.ofId(after).isPresent(),
            "after must be the value of next in an earlier page")
        .or(() -> limit(limit));
  }

  static int pageSize(int limit) {
    return limit == 0 ? MachineLimits.PAGE_SIZE_DEFAULT : limit;
  }
}
