package io.rialto.client.cli.roster;

import java.util.List;

/**
 * The students of a file, in its order.
 *
 * @param notes sentences on how the file was read, for the preview
 */
public record Roster(List<Row> rows, List<String> notes) {

  /**
   * One student. All texts but the name may be empty.
   *
   * @param line of the file, from 1
   */
  public record Row(int line, String name, String login, String number, String group) {}
}
