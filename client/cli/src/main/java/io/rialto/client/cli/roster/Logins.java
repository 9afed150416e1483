package io.rialto.client.cli.roster;

import java.text.Normalizer;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Proposes logins such as {@code maple472}. The ranking shows them, so they come from a random seed
 * and from nothing that classmates know. Each line has a sequence of its own, and so keeps its
 * proposal when the lines above it have been imported.
 */
final class Logins {
  private static final List<String> WORDS =
      List.of(
          ("acorn anchor apple atlas badge banjo beach berry boat breeze brick cabin cactus canoe"
                  + " canyon cedar chess cloud comet copper crater delta desert drum eagle echo"
                  + " falcon flute frost garden gecko grape harbor island jungle kayak lake lemon"
                  + " magnet mango maple meadow moon nova ocean orbit otter paper pebble pepper"
                  + " piano planet plum prism puzzle quartz radar rocket spruce summit tango tiger"
                  + " tower zebra")
              .split(" "));

  /** Without 0 and 1, which look like letters. */
  private static final String DIGITS = "23456789";

  private static final int ATTEMPTS_PER_DIGIT = 20;
  private static final int REVEALING_LENGTH_MIN = 3;
  private static final Pattern MARKS = Pattern.compile("\\p{M}");
  private static final Pattern NO_LETTERS = Pattern.compile("[^\\p{L}\\p{N}]+");
  private static final Pattern OTHER_SCRIPT = Pattern.compile("[\\p{L}&&\\P{IsLatin}]");
  private static final Pattern LIKE_L = Pattern.compile("[i1|!]");

  /** A roster may have the student number in no other column. A year has fewer digits. */
  private static final Pattern LIKE_A_NUMBER = Pattern.compile("[0-9]{5}|^[0-9]+$");

  private final long seed;
  private final Set<String> taken = new HashSet<>();

  Logins(long seed) {
    this.seed = seed;
  }

  void reserve(String login) {
    taken.add(likeness(login));
  }

  String propose(Roster.Row row) {
    SplittableRandom random = new SplittableRandom(seed + row.line());
    for (int attempt = 0; ; attempt++) {
      StringBuilder login = new StringBuilder(WORDS.get(random.nextInt(WORDS.size())));
      for (int digit = 0; digit < 3 + attempt / ATTEMPTS_PER_DIGIT; digit++) {
        login.append(DIGITS.charAt(random.nextInt(DIGITS.length())));
      }
      if (!reveals(login.toString(), row) && taken.add(likeness(login.toString()))) {
        return login.toString();
      }
    }
  }

  /**
   * Whether a roster's login may tell classmates who the student is. It may if it has the student's
   * number, five digits in a row, three letters in a row of the name or only its initials, and
   * always if the name is not in the Latin script.
   */
  static boolean isPrivate(Roster.Row row) {
    return reveals(row.login(), row)
        || LIKE_A_NUMBER.matcher(row.login()).find()
        || (!row.login().isEmpty() && resembles(letters(row.login()), row));
  }

  /**
   * Schools shorten and transliterate names, as in ghop for Grace Hopper. In doubt a login
   * resembles the name, since a needless random one costs little.
   */
  private static boolean resembles(String login, Roster.Row row) {
    List<String> words =
        NO_LETTERS.splitAsStream(unaccented(row.name())).filter(word -> !word.isEmpty()).toList();
    String number = letters(row.number()).replaceFirst("^0+", "");
    return OTHER_SCRIPT.matcher(row.name()).find()
        || words.stream().flatMap(Logins::pieces).anyMatch(login::contains)
        || (number.length() > 1 && login.contains(number))
        || isInitials(login.replaceAll("[0-9]", ""), words);
  }

  /** Every three letters in a row, or a word of two. */
  private static Stream<String> pieces(String word) {
    return word.length() == 2
        ? Stream.of(word)
        : IntStream.rangeClosed(REVEALING_LENGTH_MIN, word.length())
            .mapToObj(end -> word.substring(end - REVEALING_LENGTH_MIN, end));
  }

  private static boolean isInitials(String letters, List<String> words) {
    return letters.length() > 1
        && letters.chars().allMatch(c -> words.stream().anyMatch(word -> word.charAt(0) == c));
  }

  /** Whether a login has a word of the row's name, or its number. */
  private static boolean reveals(String login, Roster.Row row) {
    String letters = letters(login);
    String number = letters(row.number()).replaceFirst("^0+(?=...)", "");
    return NO_LETTERS
        .splitAsStream(unaccented(row.name()) + " " + number + " " + letters(row.name()))
        .anyMatch(word -> word.length() >= REVEALING_LENGTH_MIN && letters.contains(word));
  }

  /** The same for Zoë O'Neil and zoe_oneil. */
  static String letters(String text) {
    return NO_LETTERS.matcher(unaccented(text)).replaceAll("");
  }

  private static String unaccented(String text) {
    return MARKS
        .matcher(Normalizer.normalize(text, Normalizer.Form.NFD))
        .replaceAll("")
        .toLowerCase(Locale.ROOT);
  }

  /**
   * The nodes' rule for logins that look alike, so that the preview tells what they would refuse.
   * {@code LikenessTest} compares the two.
   */
  static String likeness(String login) {
    return LIKE_L
        .matcher(login.toLowerCase(Locale.ROOT))
        .replaceAll("l")
        .replace('0', 'o')
        .replace("rn", "m")
        .replace("vv", "w");
  }
}
