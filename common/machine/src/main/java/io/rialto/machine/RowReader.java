package io.rialto.machine;

import com.google.protobuf.Parser;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * A machine's rows: messages under keys, sorted by the keys' UTF-8. Good until the method returns
 * that was given it.
 */
public interface RowReader {

  /** The row of a key, if there is one. */
  <T> Optional<T> get(String key, Parser<T> parser);

  /**
   * Visits the rows whose keys begin so, in their order, until the visitor returns false. It must
   * change none.
   */
  <T> void scan(String prefix, Parser<T> parser, BiPredicate<String, T> visitor);

  /**
   * Like {@link #scan}, but begins at the first key that is not below {@code from}. Only a {@link
   * ServiceV2} may use it.
   *
   * @param from a whole key, with the prefix; to go on after a key, pass {@code key + "\0"}
   */
  default <T> void scanFrom(
      String prefix, String from, Parser<T> parser, BiPredicate<String, T> visitor) {
    byte[] first = from.getBytes(StandardCharsets.UTF_8);
    scan(
        prefix,
        parser,
        (key, row) ->
            Arrays.compareUnsigned(key.getBytes(StandardCharsets.UTF_8), first) < 0
                || visitor.test(key, row));
  }

  /** All rows whose keys begin so, in their order. */
  default <T> List<T> list(String prefix, Parser<T> parser) {
    List<T> found = new ArrayList<>();
    scan(prefix, parser, (key, row) -> found.add(row));
    return found;
  }
}
