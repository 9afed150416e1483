package io.rialto.node.cluster.join;

import io.rialto.node.directory.DataFile;
import io.rialto.node.directory.DirectoryMark;
import io.rialto.node.directory.NodeFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Whether a node with {@code --join} can still change its id and addresses. Replies cannot tell,
 * since one may be lost, so the directory does.
 *
 * <p>A leader writes a learner into its log only after that node has stored entries, and gives it a
 * vote only after it has reported applied ones. The file {@code JOINING} goes before that report.
 * So a node with that file and without entries has acknowledged nothing, and no quorum counts it.
 * It takes a new vote floor at each start, since a floor belongs to an id at one address. A read
 * replica is added without entries, so {@link JoinQuestion} also asks whether the cluster has it.
 */
public final class JoinMark {
  private static final String REFUSED = " the leader has refused the id ";

  private final Path directory;
  private final DirectoryMark mark;

  public JoinMark(Path directory) {
    this.directory = directory;
    mark = DirectoryMark.joining(directory);
  }

  /** Marks a directory whose node has yet to ask for its admission. */
  public void begin() {
    mark.set("this directory has never held a log");
  }

  /** False once the node's admission may have begun, and for one that did not come by a join. */
  public boolean isChangeable() throws IOException {
    return mark.reason() != null
        && !new NodeFiles(directory).hasEntries()
        && !Files.exists(DataFile.ADMISSION.in(directory))
        && !Files.exists(DataFile.REBUILDING.in(directory));
  }

  /** Has the next start take another id, if the node is still changeable then. */
  synchronized void refuse(String id) throws IOException {
    if (isChangeable()) {
      mark.set("this directory has never held a log, and" + REFUSED + id);
    }
  }

  public Optional<String> refusedId() throws IOException {
    return Optional.ofNullable(mark.reason())
        .filter(text -> text.contains(REFUSED))
        .map(text -> text.substring(text.indexOf(REFUSED) + REFUSED.length()));
  }

  /** Makes the id and the addresses final, even if the log is lost later. */
  public synchronized void end() throws IOException {
    if (mark.reason() != null) {
      mark.clear();
    }
  }
}
