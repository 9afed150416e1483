package io.rialto.node.cluster.join;

import io.rialto.node.member.TakenId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restarts a newcomer under another id when a leader says that its own is taken. One thread.
 *
 * <p>A successor needs a new id because Ratis caches the address of each. So a node whose {@code
 * --id} is taken moves on to the next free one, such as n1.2 for n1, and one without {@code --id}
 * to the next number; numbers may be skipped. That happens only while the node has no log entry, so
 * a node that may have a vote never changes its id.
 */
public final class IdChange {
  private static final Logger LOG = LoggerFactory.getLogger(IdChange.class);

  private final JoinMark mark;
  private final String id;
  private final boolean isNumbered;
  private final Runnable restart;
  private boolean isDue;

  /**
   * @param isNumbered whether the node has no {@code --id}
   */
  public IdChange(Path directory, String id, boolean isNumbered, Runnable restart) {
    this.mark = new JoinMark(directory);
    this.id = id;
    this.isNumbered = isNumbered;
    this.restart = restart;
  }

  JoinMark mark() {
    return mark;
  }

  /** Whether the node would rather take another id than compete for its own. */
  boolean acceptsAnotherId() throws IOException {
    return isNumbered && mark.isChangeable();
  }

  /** Acts on a leader's refusal, and gives the reason why the node is not ready. */
  public String after(String refusal) {
    try {
      if (!isDue && TakenId.isIn(refusal, id) && mark.isChangeable()) {
        mark.refuse(id);
        isDue = true;
        LOG.info("{} is another node's id: this node restarts to take a free one", id);
        restart.run();
      }
    } catch (IOException | UncheckedIOException e) {
      return refusal + ". No other id can be stored: " + e.getMessage();
    }
    return isDue ? id + " is another node's id: this node takes a free one at a restart" : refusal;
  }
}
