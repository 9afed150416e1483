package io.rialto.node.directory;

import static io.rialto.node.directory.DataFile.Trait.FIXED;
import static io.rialto.node.directory.DataFile.Trait.MARKER;
import static io.rialto.node.directory.DataFile.Trait.NOT_COPIED;
import static io.rialto.node.directory.DataFile.Trait.SET_ASIDE;

import io.rialto.ratis.StoredConfiguration;
import io.rialto.ratis.StoredVote;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The files, folders and markers of a node's data directory, as docs/reference/files.md describes
 * them. Released nodes and tools read these names, so none may change. The contents of a database,
 * a snapshot and a scratch folder are their owner's business, and the class that writes a file
 * describes its format.
 *
 * <p>Only a database's table files grow with the state. {@code ManifestLimit} bounds its MANIFEST,
 * and RocksDB keeps two files each of its LOG, of about 1 MiB, and of its OPTIONS.
 *
 * <p>A rebuild moves files in the order of the constants. {@link #RAFT} comes last of those,
 * because a directory with state but without its log and vote is refused.
 */
public enum DataFile {
  IDENTITY("identity.properties", FIXED),
  NODE_LOCK("node.lock"),
  RUNNING("RUNNING"),
  JOINED("joined.properties", FIXED),
  QUOTE_KEYS("quote-keys"),
  ADMISSION("admission", FIXED),
  ADDRESSES("addresses"),
  HAS_ADDRESSES("has-addresses"),
  BOOTSTRAP_SIGNAL("bootstrap.signal"),

  LIVE("live", SET_ASIDE),
  LIVE_POINTER("live/<group>/LIVE"),
  TAKEOVERS("takeovers", SET_ASIDE),
  TAKEOVER_JAR("takeovers/takeover-*"),
  TAKEOVERS_INFORMED("takeovers/informed"),
  MACHINE_PROGRESS("machine-progress", SET_ASIDE),
  MACHINE_JAR("machine-jar", SET_ASIDE, FIXED),

  LOG_INCOMPLETE("LOG_INCOMPLETE", MARKER, SET_ASIDE),
  DISPUTED("DISPUTED", MARKER, SET_ASIDE),
  STATE_COPIED("STATE_COPIED", MARKER, SET_ASIDE),
  DAMAGED("DAMAGED", MARKER, SET_ASIDE),
  DIVERGED("DIVERGED", MARKER),
  REMOVED("REMOVED", MARKER),
  REBUILDING("REBUILDING", MARKER),
  JOINING("JOINING", MARKER),
  CLUSTER_COPIED("CLUSTER_COPIED", MARKER),

  RAFT("raft", SET_ASIDE),
  RATIS_LOCK("raft/<group>/in_use.lock", NOT_COPIED),
  LOG("raft/<group>/current"),
  VOTE("raft/<group>/current/" + StoredVote.FILE),
  CONFIGURATION("raft/<group>/current/" + StoredConfiguration.FILE),
  TMP("raft/<group>/tmp", NOT_COPIED),
  CHANGE("raft/<group>/tmp/change-*"),
  FLOORS("raft/<group>/tmp/floors"),
  INCARNATION("raft/<group>/tmp/incarnation"),
  LOG_END("raft/<group>/tmp/log-end"),
  SNAPSHOTS("raft/<group>/sm"),
  RETAINED_LOG("raft/<group>/backup"),
  BACKUP_PROGRESS("raft/<group>/backup/latest"),

  BEFORE_REPAIR("before-repair"),
  KEPT("kept-*"),
  REPAIRS("repairs"),
  LAST_SCRUB("last-scrub"),
  SCRUB("scrub"),
  ARCHIVE_CACHE("archive-cache"),
  NATIVE("native");

  /** What happens to a file, or to a folder with all that is in it. */
  public enum Trait {
    /** Its presence says something about the replica, so the offline tools report it. */
    MARKER,
    /** It is part of the replica, so a rebuild moves it out of the way. */
    SET_ASIDE,
    /** It does not change once the node has started, so a scrub can write it again from memory. */
    FIXED,
    /** A copy of Ratis' directory for another cluster omits it. */
    NOT_COPIED
  }

  private static final String GROUP = "<group>/";

  private final String pattern;

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
  private final List<Trait> traits;

  DataFile(String pattern, Trait... traits) {
    this.pattern = pattern;
    this.traits = List.of(traits);
  }

  /** In the order of the constants. */
  public static List<DataFile> with(Trait trait) {
    return Stream.of(values()).filter(file -> file.traits.contains(trait)).toList();
  }

  /** The path below the data directory. A final {@code *} stands for the rest of a name. */
  String pattern() {
    return pattern;
  }

  /** The last part of the path; of numbered files, what their names begin with. */
  public String fileName() {
    return pattern.substring(pattern.lastIndexOf('/') + 1).replace("*", "");
  }

  /** Where it is, for a file outside the Raft group's directories. */
  public Path in(Path dataDirectory) {
    if (pattern.contains(GROUP)) {
      throw new IllegalStateException(pattern + " is in a group's directory");
    }
    return dataDirectory.resolve(pattern);
  }

  /** Where it is, given the {@code raft/<group>} or {@code live/<group>} that holds it. */
  public Path inGroup(Path group) {
    if (!pattern.contains(GROUP)) {
      throw new IllegalStateException(pattern + " is not in a group's directory");
    }
    return group.resolve(pattern.substring(pattern.indexOf(GROUP) + GROUP.length()));
  }
}
