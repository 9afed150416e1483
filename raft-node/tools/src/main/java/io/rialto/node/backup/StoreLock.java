package io.rialto.node.backup;

import io.rialto.node.archive.objects.ObjectStore;
import io.rialto.node.process.Schedulers;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps two backups out of one place in an object store. Each writes an object of its own below
 * {@code locks/} and then lists them, so of two at once neither goes on; not every store has
 * conditional writes. The lock of a dead process counts until it is five minutes old, or on the
 * same host not at all.
 */
final class StoreLock implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(StoreLock.class);
  private static final String DIRECTORY = "locks/";
  private static final Duration RENEWAL = Duration.ofMinutes(1);
  private static final Duration LIFE = Duration.ofMinutes(5);
  private static final Pattern NAME =
      Pattern.compile(DIRECTORY + "rialto-(.*)-(\\d{1,18})-[0-9a-f]{32}");

  /** The locks of this process that are in use. */
  private static final Set<String> HELD = ConcurrentHashMap.newKeySet();

  private final ObjectStore store;
  private final Path empty;
  private final String host;
  private final String key;
  private final ScheduledExecutorService renewals = Schedulers.daemon("rialto-lock");

  private StoreLock(ObjectStore store, Path empty) throws IOException {
    this.store = store;
    this.empty = Files.write(empty, new byte[0]);
    host = FolderName.host().replaceAll("[^\\w.-]", "_");
    key =
        DIRECTORY
            + "rialto-"
            + host
            + "-"
            + ProcessHandle.current().pid()
            + "-"
            + UUID.randomUUID().toString().replace("-", "");
  }

  /**
   * Throws if another backup holds it.
   *
   * @param scratch a file that may be written
   */
  static StoreLock take(ObjectStore store, Path scratch) throws IOException {
    StoreLock lock = new StoreLock(store, scratch);
    boolean isTaken = false;
    try {
      lock.take();
      isTaken = true;
      return lock;
    } finally {
      if (!isTaken) {
        lock.close();
      }
    }
  }

  private void take() throws IOException {
    HELD.add(key);
    store.put(key, empty);
    List<ObjectStore.Listed> locks = store.list(DIRECTORY);
    // The store's own clock judges the age of the others.
    Instant now =
        locks.stream()
            .filter(lock -> lock.key().equals(key))
            .findAny()
            .orElseThrow(
                () -> new IOException(store.nameOf(key) + " was written, and is not listed"))
            .modified();
    for (ObjectStore.Listed other : locks) {
      Matcher name = NAME.matcher(other.key());
      if (name.matches() && !other.key().equals(key)) {
        if (other.modified().plus(LIFE).isAfter(now) && mayLive(name)) {
          throw new IOException(
              "another backup is being taken: it holds "
                  + store.nameOf(other.key())
                  + ". If that backup was killed, its lock expires within "
                  + LIFE.toMinutes()
                  + " minutes");
        }
        store.delete(other.key());
      }
    }
    renewals.scheduleAtFixedRate(
        this::renew, RENEWAL.toSeconds(), RENEWAL.toSeconds(), TimeUnit.SECONDS);
  }

  private boolean mayLive(Matcher name) {
    long process = Long.parseLong(name.group(2));
    return !name.group(1).equals(host)
        || (process == ProcessHandle.current().pid()
            ? HELD.contains(name.group())
            : ProcessHandle.of(process).isPresent());
  }

  private void renew() {
    try {
      store.put(key, empty);
    } catch (IOException e) {
      LOG.warn("the lock was not renewed: {}", e.getMessage());
    }
  }

  @Override
  public void close() {
    renewals.shutdownNow();
    HELD.remove(key);
    try {
      store.delete(key);
    } catch (IOException e) {
      LOG.debug("the lock stays until it is too old", e);
    }
  }
}
