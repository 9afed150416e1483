package io.rialto.node.starts;

import static io.rialto.node.starts.Hosts.VOTERS;

import io.rialto.node.starts.Hosts.Options;
import io.rialto.node.starts.Volumes.Origin;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One way to start three hosts, and what must come of it. The first {@code count} of them have
 * these contents and options, and the others their own data and the current members.
 */
record Cell(Contents contents, Options options, int count) {

  /** What a host's data directory holds. */
  enum Contents {
    OWN(Origin.REAL, Origin.REAL),
    NOTHING(Origin.REAL, null),
    ANOTHER_MEMBERS(Origin.REAL, Origin.REAL),
    /** n1's host runs it under the removed member's id, and the other hosts under their own. */
    REMOVED_MEMBERS(Origin.REAL, Origin.REAL),
    HIGHER_TERM(Origin.REAL, Origin.HIGHER_TERM),
    LOWER_TERM(Origin.REAL, Origin.LOWER_TERM),
    RESTORED(Origin.RESTORED, Origin.RESTORED),
    BEFORE_THE_RESTORE(Origin.RESTORED, Origin.REAL),
    NOTHING_AFTER_THE_RESTORE(Origin.RESTORED, null);

    /** The cluster that the operator wants to run, and whose id the options have. */
    final Origin wanted;

    /** Null for an empty directory. */
    final Origin found;

    Contents(Origin wanted, Origin found) {
      this.wanted = wanted;
      this.found = found;
    }
  }

  /** A cluster that runs on some of the hosts, and the cash with which it begins. */
  record Side(String name, long cents, int quorum) {
    static Side of(Origin origin) {
      return new Side(origin.name(), origin.cents, 2);
    }
  }

  static Stream<Cell> all() {
    return Stream.of(Contents.values())
        .flatMap(
            contents ->
                Stream.of(Options.values())
                    .flatMap(
                        options ->
                            Stream.of(1, 2, 3).map(count -> new Cell(contents, options, count))));
  }

  List<String> affected() {
    return VOTERS.subList(0, count);
  }

  /** The {@code --id} with which a host starts. */
  String id(String host) {
    return contents == Contents.REMOVED_MEMBERS && host.equals("n1") ? "n4" : host;
  }

  /** The node that has written an affected host's directory. */
  String owner(String host) {
    if (contents == Contents.ANOTHER_MEMBERS) {
      return VOTERS.get((VOTERS.indexOf(host) + 1) % VOTERS.size());
    }
    return contents == Contents.REMOVED_MEMBERS ? "n4" : host;
  }

  boolean hasRightData() {
    return contents == Contents.OWN || contents == Contents.RESTORED;
  }

  /** Empty if the host's node takes part in no cluster. */
  Optional<Side> side(String host) {
    Optional<Side> wanted = Optional.of(Side.of(contents.wanted));
    if (!affected().contains(host)) {
      return wanted;
    }
    return switch (contents) {
      // The founder has no record of a join.
      case OWN, HIGHER_TERM, LOWER_TERM ->
          options == Options.JOIN && host.equals("n1")
              ? Optional.empty()
              : Optional.of(Side.of(contents.found));
      case RESTORED ->
          wanted.filter(any -> options == Options.CURRENT_MEMBERS || options == Options.BOOTSTRAP);
      case ANOTHER_MEMBERS, REMOVED_MEMBERS, BEFORE_THE_RESTORE -> Optional.empty();
      case NOTHING, NOTHING_AFTER_THE_RESTORE ->
          switch (options) {
            case CURRENT_MEMBERS, FIRST_MEMBERS, JOIN -> Optional.empty();
            case BOOTSTRAP_ALONE -> Optional.of(new Side("founded by " + host, 0, 1));
            case BOOTSTRAP ->
                count == 3
                    ? Optional.of(new Side("founded by all", 0, 2))
                    : wanted.filter(any -> count == 1);
          };
    };
  }

  boolean serves(String host) {
    long running = VOTERS.stream().map(this::side).filter(side(host)::equals).count();
    return side(host).filter(own -> running >= own.quorum()).isPresent();
  }

  /** A pattern for what the host's node must say. */
  String says(String host) {
    if (serves(host)) {
      return "^serves$";
    }
    if (contents.found == null && options == Options.BOOTSTRAP) {
      return "n3 holds data of this cluster, n1 and n2 hold none";
    }
    if (side(host).isPresent()) {
      boolean meetsStranger =
          VOTERS.stream().flatMap(any -> side(any).stream()).distinct().count() > 1;
      return meetsStranger ? "belongs to another cluster than that of" : "no leader is known";
    }
    if (id(host).equals("n4")) {
      return count == 1 ? "^exits with" : "^exits with|no leader is known";
    }
    if (contents == Contents.RESTORED) {
      return "^exits with IDENTITY: .* for the voters n1, n2, n3";
    }
    return options == Options.JOIN
        ? "^exits with (IDENTITY|ADDRESS): ."
        : "^exits with IDENTITY: .";
  }
}
