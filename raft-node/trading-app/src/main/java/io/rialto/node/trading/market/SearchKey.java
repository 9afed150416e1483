package io.rialto.node.trading.market;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A name as a search compares it: its letters and digits in lower case, without accents, spaces or
 * punctuation. "Coca-Cola Co." becomes "cocacolaco", with words at 0, 4 and 8.
 *
 * <p>One typing error is an insertion, a deletion, a substitution or a swap of two neighbors. With
 * only one allowed, a comparison takes linear time and needs no table of edit distances.
 */
final class SearchKey {
  /** A match can begin at so many words of a name, which bounds the time that a search takes. */
  private static final int WORDS_MAX = 6;

  /** The same for the letters, of which some characters have many. */
  private static final int LETTERS_MAX = 120;

  /** With one error, a shorter name or part of one is like too many others. */
  private static final int NEAR_LENGTH_MIN = 3;

  private static final int NEAR_PART_LENGTH_MIN = 5;

  private static final Pattern ACCENTS = Pattern.compile("[\\p{M}'’]+");
  private static final Pattern SEPARATORS = Pattern.compile("[^\\p{L}\\p{N}]+");

  /** Last words that people leave out of a name, or add to it. */
  private static final Set<String> SUFFIXES =
      Set.of(
          "inc",
          "incorporated",
          "corp",
          "corporation",
          "co",
          "company",
          "ltd",
          "plc",
          "stock",
          "shares");

  enum Match {
    /** With or without a suffix. */
    WHOLE,
    BEGINNING,
    LATER_WORD,
    /** This and the next have one typing error. */
    NEARLY_WHOLE,
    /** From the beginning of any word. */
    NEARLY_PART,
    NONE
  }

  private final String letters;
  private final byte[] wordStarts;
  private final int coreLength;

  private SearchKey(List<String> words) {
    String joined = String.join("", words);
    letters = joined.substring(0, Math.min(joined.length(), LETTERS_MAX));
    wordStarts = new byte[Math.min(words.size(), WORDS_MAX)];
    for (int word = 1; word < wordStarts.length; word++) {
      int start = wordStarts[word - 1] + words.get(word - 1).length();
      wordStarts[word] = (byte) Math.min(start, LETTERS_MAX);
    }
    int core = joined.length();
    for (int last = words.size() - 1; last > 0 && SUFFIXES.contains(words.get(last)); last--) {
      core -= words.get(last).length();
    }
    coreLength = Math.min(core, LETTERS_MAX);
  }

  static SearchKey of(String text) {
    String plain = ACCENTS.matcher(Normalizer.normalize(text, Normalizer.Form.NFKD)).replaceAll("");
    List<String> words =
        new ArrayList<>(List.of(SEPARATORS.split(plain.toLowerCase(Locale.ROOT), -1)));
    words.removeIf(String::isEmpty);
    if (words.size() > 1 && words.get(0).equals("the")) {
      words.remove(0);
    }
    return new SearchKey(words);
  }

  String letters() {
    return letters;
  }

  /** The letters without a suffix such as "Inc". */
  String core() {
    return letters.substring(0, coreLength);
  }

  /** The best way in which the letters of a text fit. */
  Match match(String typed) {
    Match best = Match.NONE;
    for (int word = 0; word < wordStarts.length; word++) {
      int start = wordStarts[word];
      int same = commonLength(typed, start);
      if (same == typed.length()) {
        boolean isWhole = same == coreLength || same == letters.length();
        return word > 0 ? Match.LATER_WORD : isWhole ? Match.WHOLE : Match.BEGINNING;
      }
      if (word == 0 && isNearlyWhole(same, typed)) {
        best = Match.NEARLY_WHOLE;
      } else if (best == Match.NONE && isNearlyAt(same, typed, start)) {
        best = Match.NEARLY_PART;
      }
    }
    return best;
  }

  private int commonLength(String typed, int start) {
    int same = 0;
    int most = Math.min(typed.length(), letters.length() - start);
    while (same < most && typed.charAt(same) == letters.charAt(start + same)) {
      same++;
    }
    return same;
  }

  private boolean isNearlyWhole(int same, String typed) {
    return letters.length() >= NEAR_LENGTH_MIN
        && (differsOnlyAt(same, typed, 0, letters.length())
            || (coreLength < letters.length() && differsOnlyAt(same, typed, 0, coreLength)));
  }

  private boolean isNearlyAt(int same, String typed, int start) {
    int end = start + typed.length();
    return typed.length() >= NEAR_PART_LENGTH_MIN
        && (differsOnlyAt(same, typed, start, end)
            || differsOnlyAt(same, typed, start, end - 1)
            || differsOnlyAt(same, typed, start, end + 1));
  }

  /** Whether one error, after {@code same} equal letters, turns this range into the text. */
  private boolean differsOnlyAt(int same, String typed, int start, int end) {
    if (end > letters.length() || Math.abs(end - start - typed.length()) > 1) {
      return false;
    }
    int shorter = Math.min(typed.length(), end - start);
    if (typed.length() != end - start) {
      return endsAlike(typed, end, shorter - same);
    }
    boolean isSwap =
        same + 1 < shorter
            && typed.charAt(same) == letters.charAt(start + same + 1)
            && typed.charAt(same + 1) == letters.charAt(start + same);
    return endsAlike(typed, end, shorter - same - (isSwap ? 2 : 1));
  }

  private boolean endsAlike(String typed, int end, int length) {
    return length <= 0
        || letters.regionMatches(end - length, typed, typed.length() - length, length);
  }
}
