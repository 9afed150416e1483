package io.rialto.chaos.history;

import java.util.List;
import java.util.function.BiFunction;

/**
 * The fields of a line, or of a part of it, in their order. One function names each field once and
 * serves both ways: what it is given is written, and what it gets back is what was read.
 */
interface Fields {

  long number(String field, long given);

  /** One that earlier releases lack: as the last of a row, it is left out if it is zero. */
  default long addedNumber(String field, long given) {
    return number(field, given);
  }

  boolean flag(String field, boolean given);

  String text(String field, String given);

  List<String> texts(String field, List<String> given);

  /** An object of its own; null if it is missing. */
  <T> T part(String field, T given, Form<T> form);

  /** A list of rows, of which each is a list of plain values: their order tells them apart. */
  <T> List<T> rows(String field, List<T> given, Form<T> form);

  /**
   * What a T consists of.
   *
   * @param blank one without anything, from which the fields of one that is read are set out
   * @param fields gives the fields of a T and returns one that has what it gets back
   */
  record Form<T>(T blank, BiFunction<Fields, T, T> fields) {

    /** One that is read is given as {@link #blank}. */
    T of(Fields fieldsOfIt, T given) {
      return fields.apply(fieldsOfIt, given);
    }
  }
}
