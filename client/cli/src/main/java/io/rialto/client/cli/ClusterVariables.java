package io.rialto.client.cli;

import io.rialto.client.sdk.ClientOptions;
import java.io.IOException;
import java.lang.annotation.Annotation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/**
 * Takes {@code --endpoints} and {@code --tls} from environment variables, for a subcommand that
 * names no cluster itself.
 *
 * <p>A variable outlasts the task for which it was exported. Where a local cluster exists too, the
 * user could mean either, so only a subcommand that is {@link ReadOnly} goes ahead.
 */
public final class ClusterVariables {
  private static final String ENDPOINTS = "RIALTO_ENDPOINTS";
  private static final String TLS = "RIALTO_TLS";

  private static final List<String> HELP = List.of("--help", "-h", "--version", "-V");

  private final String endpoints;
  private final String tls;
  private final Path root;

  /** An empty variable counts as unset. Local clusters are those of {@code root}. */
  public ClusterVariables(Map<String, String> environment, Path root) {
    endpoints = environment.getOrDefault(ENDPOINTS, "").replaceAll("\\s*,\\s*", ",").strip();
    tls = environment.getOrDefault(TLS, "").strip();
    this.root = root;
  }

  /** Whether a variable chooses the cluster for these arguments. */
  public boolean chooseFor(List<String> words) {
    return !endpoints.isEmpty() && !has(words, "--endpoints") && !has(words, "--cluster");
  }

  /** The options that the variables stand for beside these arguments, unchecked. */
  List<String> naming(List<String> words) {
    List<String> options = new ArrayList<>();
    if (chooseFor(words)) {
      options.add("--endpoints=" + endpoints);
    }
    if (!tls.isEmpty() && !has(words, "--tls") && !has(words, "--cluster") && isTlsMeant(words)) {
      options.add("--tls=" + tls);
    }
    return options;
  }

  /** Makes the subcommands of {@code line} use the variables, and returns it. */
  public CommandLine applyTo(CommandLine line) {
    if (endpoints.isEmpty() && tls.isEmpty()) {
      return line;
    }
    line.getSubcommands().values().forEach(this::applyTo);
    CommandSpec spec = line.getCommandSpec();
    if (spec.findOption("--cluster") != null) {
      // By then picocli has expanded the option files, which may name a cluster too.
      spec.preprocessor(
          (remaining, command, argument, notes) -> {
            List<String> words = new ArrayList<>(remaining);
            Collections.reverse(words);
            int literals = words.indexOf("--");
            remaining.addAll(optionsFor(spec, literals < 0 ? words : words.subList(0, literals)));
            return false;
          });
    }
    return line;
  }

  private List<String> optionsFor(CommandSpec spec, List<String> words) {
    if (HELP.stream().anyMatch(words::contains)
        || ignores(spec, words)
        || has(words, "--cluster")) {
      return List.of();
    }
    boolean isRemote = spec.findOption("--endpoints") != null;
    List<String> options = new ArrayList<>();
    if (chooseFor(words)) {
      localCluster(spec).ifPresent(local -> requireUnambiguous(spec, words, isRemote, local));
      if (isRemote) {
        options.add("--endpoints=" + checkedEndpoints(spec));
      }
    }
    if (isRemote && !tls.isEmpty() && !has(words, "--tls") && isTlsMeant(words)) {
      options.add("--tls=" + tls);
    }
    return List.copyOf(options);
  }

  private static boolean ignores(CommandSpec spec, List<String> words) {
    return declared(spec, IgnoresClusterVariables.class)
        .filter(ignores -> ignores.with().isEmpty() || words.contains(ignores.with()))
        .isPresent();
  }

  /** The two variables describe one cluster, so its CA is not used for other nodes. */
  private boolean isTlsMeant(List<String> words) {
    if (endpoints.isEmpty()) {
      return has(words, "--endpoints");
    }
    return chooseFor(words)
        || words.stream()
            .flatMap(word -> Arrays.stream(word.split("[=,]")))
            .anyMatch(Arrays.asList(endpoints.split(","))::contains);
  }

  private void requireUnambiguous(
      CommandSpec spec, List<String> words, boolean isRemote, Path local) {
    if (!isRemote || !onlyReads(spec, words)) {
      throw new ParameterException(
          spec.commandLine(),
          String.format(
              Locale.ROOT,
              "%s names %s, and there is also a local cluster. Nothing was done: add --cluster %s for the local one, %s",
              ENDPOINTS,
              endpoints,
              local,
              isRemote
                  ? "or --endpoints " + endpoints + " for the other"
                  : "which is the only kind that this subcommand works on"));
    }
    new Console(spec.commandLine())
        .complain(
            String.format(
                Locale.ROOT,
                "%s: asking %s from %s, and not the local cluster in %s",
                name(spec),
                endpoints,
                ENDPOINTS,
                local));
  }

  private static boolean onlyReads(CommandSpec spec, List<String> words) {
    if (spec.userObject() instanceof MachineVerb method) {
      return method.isQuery();
    }
    return declared(spec, ReadOnly.class)
        .filter(reads -> !reads.isAudited())
        .filter(reads -> Arrays.stream(reads.unless()).noneMatch(word -> has(words, word)))
        .isPresent();
  }

  private static <A extends Annotation> Optional<A> declared(CommandSpec spec, Class<A> type) {
    return Optional.ofNullable(spec.userObject()).map(own -> own.getClass().getAnnotation(type));
  }

  private Optional<Path> localCluster(CommandSpec spec) {
    try {
      return CurrentCluster.any(root);
    } catch (IOException unreadable) {
      throw new ParameterException(spec.commandLine(), Reason.of(unreadable), unreadable);
    }
  }

  private String checkedEndpoints(CommandSpec spec) {
    try {
      return String.join(",", ClientOptions.of(List.of(endpoints.split(","))).endpoints());
    } catch (IllegalArgumentException fault) {
      throw new ParameterException(
          spec.commandLine(), ENDPOINTS + ": " + fault.getMessage(), fault);
    }
  }

  /** Ignores case, as the values of an enum do. */
  private static boolean has(List<String> words, String argument) {
    return words.stream().anyMatch(word -> word.split("=", 2)[0].equalsIgnoreCase(argument));
  }

  private static String name(CommandSpec spec) {
    return spec.qualifiedName().replaceFirst("^\\S+ ", "");
  }
}
