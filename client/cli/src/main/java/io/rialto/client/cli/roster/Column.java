package io.rialto.client.cli.roster;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * What a column can hold, with its headings. Of two columns, the one with the earlier heading is
 * read. "No." and "#" are no student numbers: they count rows, and change when a list is sorted.
 */
enum Column {
  NAME(
      "name",
      "studentname fullname studentfullname realname name names student pupil pupilname learner"
          + " last,first lastname,firstname lastfirst displayname students nom nombre schuler"),
  FIRST(
      "first name",
      "firstname studentfirstname first givenname givennames forename firstnames fname"
          + " legalfirstname vorname prenom"),
  MIDDLE("middle name", "middlename studentmiddlename middle"),
  LAST(
      "last name",
      "lastname studentlastname last surname familyname lname legallastname nachname"
          + " familienname nomdefamille apellidos apellido"),
  LOGIN("login", "login loginname username loginid user userid benutzername usuario"),
  NUMBER(
      "student number",
      "studentnumber studentid studentno studentidnumber sisuserid sisid idnumber localid"
          + " pupilid number id matrikelnummer matricula"),
  GROUP(
      "group",
      "group groups groupname period classperiod section class classname block homeroom form klasse"
          + " gruppe classe groupe grupo");

  private static final Pattern IGNORED = Pattern.compile("\\([^()]*\\)|[\\s\\p{M}_.:#*'’-]");
  private static final int HEADING_LENGTH_MAX = 60;

  final String meaning;

  @SuppressWarnings("ImmutableEnumChecker") // List.of makes an immutable one.
  private final List<String> headings;

  Column(String meaning, String headings) {
    this.meaning = meaning;
    this.headings = List.of(headings.split(" "));
  }

  /** A cell as {@link #rank} takes it. */
  static String heading(String cell) {
    if (cell.length() > HEADING_LENGTH_MAX) {
      return "";
    }
    String lower = Normalizer.normalize(cell, Normalizer.Form.NFD).toLowerCase(Locale.ROOT);
    return IGNORED.matcher(lower.replace("student #", "student no")).replaceAll("");
  }

  /** From 0, the best; -1 if the heading is not this column's. */
  int rank(String heading) {
    return headings.indexOf(heading);
  }
}
