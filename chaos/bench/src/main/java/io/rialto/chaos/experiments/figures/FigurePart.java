package io.rialto.chaos.experiments.figures;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** A set of figures that is measured on its own. */
public enum FigurePart {
  THROUGHPUT("Throughput"),
  LATENCY("Latency"),
  MILLION("A million accounts"),
  RATES("Latency by rate"),
  UNARY("Unary calls"),
  USERS("Cost by number of users"),
  FAILOVER("Failover"),
  RESTART("Restart");

  private static final int MINUTE = 60;
  private static final int SERIAL_SECONDS = 20;

  private final String title;

  FigurePart(String title) {
    this.title = title;
  }

  String title() {
    return title;
  }

  public boolean needsEtcd() {
    return this == THROUGHPUT || this == LATENCY || this == MILLION || this == RATES;
  }

  /** The words after {@code rialto bench} for each run. A run with etcd is one pair. */
  List<String> commands(FigureSettings settings) {
    int seconds =
        settings.seconds().orElse(this == UNARY ? 15 * MINUTE : this == LATENCY ? 30 : MINUTE);
    String window = " --warmup " + settings.warmUpSeconds() + " --seconds " + seconds;
    String pair = " --compare etcd --fresh " + Math.min(MINUTE, settings.warmUpSeconds()) + window;
    String tail =
        " --serial " + Math.min(SERIAL_SECONDS, seconds) + " --idle " + Math.min(MINUTE, seconds);
    // etcd gets the same puts whatever Rialto's commands are, so one run of it serves all three.
    String trading = "throughput --clients 1 --in-flight 8192" + window + " --commands ";
    List<String> round = List.of(trading + "orders", trading + "transfers", "throughput" + pair);
    return switch (this) {
      case THROUGHPUT ->
          Collections.nCopies(settings.pairs(), round).stream().flatMap(List::stream).toList();
      case LATENCY -> Collections.nCopies(settings.pairs(), "latency --rate 500" + pair + tail);
      case MILLION ->
          Collections.nCopies(settings.pairs(), "throughput --users 1000000 --heap 2048" + pair);
      case RATES ->
          List.of(
              "latency --rate 10000 --further-rates 100,500,1000,2000,5000,20000 --compare etcd"
                  + window);
      case UNARY -> List.of("latency --rate 1000 --unary" + window);
      case USERS ->
          Stream.of(1_000, 10_000, 100_000)
              .map(users -> "throughput --users " + users + window)
              .toList();
      case FAILOVER -> List.of("failover --kills " + settings.kills());
      case RESTART -> List.of("restart --accounts " + settings.accounts());
    };
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
