package io.rialto.client.cli;

import io.rialto.proto.shape.SavedText;
import java.io.File;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * Tells an option file, {@code @FILE}, from a user's text that begins with {@code @}. Left alone,
 * picocli would replace a memo or a name with the contents of a file that happens to exist.
 *
 * <p>A path that is taken for an id makes every later command a duplicate, so ids and symbols are
 * read from a file that exists. For a user name, a wrong guess in either direction picks another
 * account, so it is refused.
 *
 * <p>In the place of a positional argument, a file holds arguments and no text if:
 *
 * <ul>
 *   <li>required arguments would be missing without it, as in {@code transfers deposit @x};
 *   <li>it is the only argument, and has one positional argument and options, as in {@code users
 *       add @x};
 *   <li>the required arguments are there without it, as in {@code events @x}, and it is empty or a
 *       pipe, or its first 64 KB have an option of the subcommand or another {@code @FILE}.
 * </ul>
 */
public final class OptionFiles {

  /** The labels of users' text in an operator's subcommands. */
  private static final Set<String> TEXTS = Set.of("USER", "NAME", "SYMBOL", "TEXT", "ID");

  /** The labels of what is no text in a client's subcommands, although it is parsed as a string. */
  private static final Set<String> VALUES =
      Set.of("HOST:PORT", "FILE", "FOLDER|s3://BUCKET/PREFIX", "AMOUNT", "PRICE");

  /** The labels of the text that is read from a file, if there is one. */
  private static final Pattern IDS = Pattern.compile("(.*_)?ID|SYMBOL|CURSOR");

  private final String[] words;

  /** The indexes of the words before any {@code --} that are neither options nor their values. */
  private final List<Integer> positionals = new ArrayList<>();

  /** What each word that is text stands for, by its index. */
  private final Map<Integer, ArgSpec> texts = new TreeMap<>();

  /** The indexes of the words {@code --option=@FILE} whose value is read from the file. */
  private final Set<Integer> joinedIds = new HashSet<>();

  private CommandSpec command;

  private boolean namesFields;

  private OptionFiles(CommandSpec command, String[] arguments) {
    this.command = command;
    this.words = arguments.clone();
  }

  /**
   * The arguments as the command line must be given them, with users' text escaped.
   *
   * @throws IllegalArgumentException if a user name names a file, or an id's file is unreadable or
   *     empty
   */
  public static String[] resolve(CommandLine line, String... arguments) {
    OptionFiles files = new OptionFiles(line.getCommandSpec(), arguments);
    int firstLiteral = Math.min(files.scanOptions() + 1, arguments.length);
    files.scanPositionals(files.positionals.size() + arguments.length - firstLiteral);
    for (int i = firstLiteral; i < arguments.length; i++) {
      files.noteIfText(i, files.positionals.size() + i - firstLiteral);
      if (!files.texts.containsKey(i)) {
        files.escape(i);
      }
    }
    files.texts.forEach(files::resolveText);
    return SavedText.withOptionFiles(
        IntStream.range(0, arguments.length)
            .boxed()
            .flatMap(i -> Stream.of(files.words[i].split("=", files.joinedIds.contains(i) ? 2 : 1)))
            .toArray(String[]::new));
  }

  /** Returns the index of {@code --}, or of the end. */
  private int scanOptions() {
    int i = 0;
    for (; i < words.length && !words[i].equals("--"); i++) {
      OptionSpec option = optionOf(words[i]);
      namesFields |= option != null && option.longestName().equals(RequestFields.OPTION);
      if (command.subcommands().containsKey(words[i])) {
        command = command.subcommands().get(words[i]).getCommandSpec();
        positionals.clear();
      } else if (option == null) {
        positionals.add(i);
      } else if (words[i].contains("=")) {
        if (isText(option) && isIdFile(words[i].split("=", 2)[1], option)) {
          joinedIds.add(i);
        }
      } else if (option.arity().min() > 0 && i + 1 < words.length) {
        i++;
        if (isText(option)) {
          texts.put(i, option);
        }
      }
    }
    return i;
  }

  private void scanPositionals(int count) {
    List<PositionalParamSpec> wanted = command.positionalParameters();
    boolean isMethod = command.userObject() instanceof MachineVerb;
    long spare =
        count
            - (isMethod
                ? requiredFields(count)
                : wanted.stream().filter(each -> each.required() && each.group() == null).count());
    if (spare < 0 || (count == 1 && wanted.size() > 1 && !isMethod)) {
      // Only a file can hold the missing arguments.
      return;
    }
    if (count == 1 && positionals.size() == 1 && holdsWholeCall(words[positionals.get(0)])) {
      return;
    }
    for (int place = positionals.size() - 1; place >= 0 && spare > 0; place--) {
      if (holdsOptions(words[positionals.get(place)])) {
        positionals.remove(/* index */ place);
        spare--;
      }
    }
    for (int place = 0; place < positionals.size(); place++) {
      noteIfText(positionals.get(place), place);
    }
  }

  /**
   * How many of a method's fields must be given by position. Optional ones count as left out only
   * if the arguments are too few for all fields, also with what their files hold.
   */
  private int requiredFields(int count) {
    RequestFields fields = ((MachineVerb) command.userObject()).fields();
    int all = fields.all().size();
    if (namesFields || count >= all) {
      return namesFields ? 0 : all;
    }
    List<String> expanded = new ArrayList<>();
    for (int index : positionals) {
      File file = new File(words[index].replaceFirst("^@", ""));
      if (!namesFile(words[index])) {
        expanded.add(words[index]);
      } else if (file.isFile()) {
        expanded.addAll(SavedText.firstWords(file.toPath()).orElse(List.of()));
      } else {
        // A pipe can be read only once.
        return all;
      }
    }
    OptionFiles inside = new OptionFiles(command, expanded.toArray(String[]::new));
    int given = inside.scanAndCount() + count - positionals.size();
    if (inside.namesFields) {
      return 0;
    }
    return given == all ? all : fields.requiredCount();
  }

  /** Returns the number of positional arguments, with those after {@code --}. */
  private int scanAndCount() {
    int literals = Math.max(0, words.length - scanOptions() - 1);
    return positionals.size() + literals;
  }

  private void noteIfText(int index, int place) {
    command.positionalParameters().stream()
        .filter(each -> each.index().contains(place) && isText(each))
        .forEach(each -> texts.put(index, each));
  }

  private void resolveText(int index, ArgSpec argument) {
    String word = words[index];
    if (namesFile(word) && argument.paramLabel().equals("USER")) {
      throw new IllegalArgumentException(
          word
              + " names a file, but a user name is not read from one. Give the name itself, or @"
              + word
              + " for a user of that name");
    }
    if (!isIdFile(word, argument)) {
      escape(index);
    }
  }

  private static boolean isIdFile(String word, ArgSpec argument) {
    if (!namesFile(word) || !IDS.matcher(argument.paramLabel()).matches()) {
      return false;
    }
    File file = new File(word.substring(1));
    if (!file.canRead()) {
      // picocli would take the path for the id.
      throw new IllegalArgumentException(file + ": permission denied");
    }
    if (file.isFile() && SavedText.firstWords(file.toPath()).filter(List::isEmpty).isPresent()) {
      // picocli would take the next argument for the id.
      throw new IllegalArgumentException(
          file + " is empty, but should hold the " + argument.paramLabel());
    }
    return true;
  }

  private static boolean namesFile(String word) {
    if (!mayBeFile(word)) {
      return false;
    }
    File file = new File(word.substring(1));
    return file.exists() && !file.isDirectory();
  }

  private boolean isText(ArgSpec argument) {
    Object verb = command.userObject();
    if (!List.of(argument.auxiliaryTypes()).contains(String.class)) {
      return false;
    }
    if (verb instanceof MachineVerb && argument.isPositional()) {
      return true;
    }
    return (verb != null && verb.getClass().getPackageName().equals(getClass().getPackageName()))
        ? !VALUES.contains(argument.paramLabel())
        : TEXTS.contains(argument.paramLabel());
  }

  private boolean holdsOptions(String word) {
    if (!mayBeFile(word)) {
      return false;
    }
    File file = new File(word.substring(1));
    if (!file.isFile()) {
      // A pipe can be read only once.
      return file.exists() && !file.isDirectory();
    }
    return SavedText.firstWords(file.toPath())
        .filter(
            all ->
                all.isEmpty()
                    || all.stream().anyMatch(each -> optionOf(each) != null || mayBeFile(each)))
        .isPresent();
  }

  /** Whether it names a file with the subcommand's one argument, and with options besides. */
  private boolean holdsWholeCall(String word) {
    if (!mayBeFile(word) || !new File(word.substring(1)).isFile()) {
      return false;
    }
    List<String> all = SavedText.firstWords(new File(word.substring(1)).toPath()).orElse(List.of());
    OptionFiles inside = new OptionFiles(command, all.toArray(String[]::new));
    return all.size() > 1 && inside.scanAndCount() == 1;
  }

  private OptionSpec optionOf(String word) {
    return command.optionsMap().get(word.split("=", 2)[0]);
  }

  private void escape(int index) {
    if (mayBeFile(words[index])) {
      words[index] = "@" + words[index];
    }
  }

  /** {@code @@} is picocli's escape, which scripts may have applied already. */
  private static boolean mayBeFile(String word) {
    return word.length() > 1 && word.startsWith("@") && !word.startsWith("@@");
  }
}
