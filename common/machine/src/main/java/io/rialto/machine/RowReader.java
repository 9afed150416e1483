package io.rialto.machine;

import com.google.protobuf.Parser;
import java.util.ArrayList;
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

  /** All rows whose keys begin so, in their order. */
  default <T> List<T> list(String prefix, Parser<T> parser) {
    List<T> found = new ArrayList<>();
    scan(prefix, parser, (key, row) -> found.add(row));
    return found;
  }
}
