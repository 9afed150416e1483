package io.rialto.node.archive;

import com.google.common.base.Throwables;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.primitives.Ints;
import com.google.common.util.concurrent.RateLimiter;
import io.rialto.node.machine.chassis.ArchiveState;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * Archive objects on the node's disk, for readers: checked once, bounded in size, and downloaded at
 * a bounded rate. Readers of the same object share a download. Thread-safe.
 */
final class ObjectCache implements AutoCloseable {
  /** Requests to the store for readers and restores, however small their objects are. */
  private static final int ARCHIVE_REQUESTS_PER_SECOND = 200;

  private static final int ARCHIVE_DOWNLOAD_THREADS = 4;

  private static final long HEARTBEAT_MILLIS = 500;

  /** What the smallest object counts as, against the rate. */
  private static final int REQUEST_BYTES =
      ArchiveLimits.ARCHIVE_READ_BYTES_PER_SECOND / ARCHIVE_REQUESTS_PER_SECOND;

  /** What it counts as against the size. */
  private static final int FILE_BYTES = 16 << 10;

  private final ArchiveStores stores;
  private final Scratch scratch;
  private final RateLimiter rate = RateLimiter.create(ArchiveLimits.ARCHIVE_READ_BYTES_PER_SECOND);
  private final ExecutorService downloads =
      Executors.newFixedThreadPool(
          ARCHIVE_DOWNLOAD_THREADS,
          Thread.ofPlatform().daemon().name("rialto-download-", 0).factory());
  private final Cache<ArchiveObject, Scratch.File> files;
  private final LongConsumer suspects;

  /**
   * @param suspects is told the last log index of each segment that a reader finds missing or
   *     damaged
   */
  ObjectCache(ArchiveStores stores, Scratch scratch, int bytesMax, LongConsumer suspects) {
    this.suspects = suspects;
    this.stores = stores;
    this.scratch = scratch;
    files =
        CacheBuilder.newBuilder()
            .concurrencyLevel(1)
            .maximumWeight(bytesMax)
            .<ArchiveObject, Scratch.File>weigher(
                (object, file) -> (int) Math.min(bytesMax, object.bytes() + FILE_BYTES))
            .removalListener(removed -> removed.getValue().close())
            .build();
  }

  /**
   * The compressed object; throws {@link ArchiveException}.
   *
   * @param heartbeat is run while the caller waits, and may throw to give up
   */
  InputStream open(ArchiveState state, ArchiveObject object, Runnable heartbeat)
      throws IOException {
    while (true) {
      Scratch.File file = files.getIfPresent(object);
      if (file == null) {
        file = await(() -> files.get(object, () -> download(state, object)), heartbeat);
      }
      try {
        return Files.newInputStream(file.path());
      } catch (NoSuchFileException evicted) {
        files.asMap().remove(object, file);
      }
    }
  }

  /** Reads the object from the current store, whatever is cached; false if it is cold. */
  boolean verify(ArchiveState state, ArchiveObject object, Runnable heartbeat) throws IOException {
    return await(
        () -> {
          rate.acquire(Ints.saturatedCast(Math.max(REQUEST_BYTES, object.bytes())));
          try (Scratch.File file = scratch.newFile()) {
            return stores.verify(state, object, file.path());
          } catch (ArchiveException fault) {
            fault.rethrowUnless(ArchiveException.Kind.LOST);
            throw new ArchiveException(
                fault.kind(), stores.withEarlierStores(state, object, fault), fault);
          }
        },
        heartbeat);
  }

  /** As {@link ArchiveStores#isReadable}, within the rate. */
  boolean isReadable(ArchiveState state, ArchiveObject object, boolean restores) {
    rate.acquire(REQUEST_BYTES);
    return noting(object, () -> stores.isReadable(state, object, restores));
  }

  private Scratch.File download(ArchiveState state, ArchiveObject object) throws IOException {
    rate.acquire(Ints.saturatedCast(Math.max(REQUEST_BYTES, object.bytes())));
    Scratch.File file = scratch.newFile();
    try {
      return noting(
          object,
          () -> {
            stores.download(state, object, file.path());
            return file;
          });
    } catch (RuntimeException e) {
      file.close();
      throw e;
    }
  }

  private <T> T noting(ArchiveObject object, Supplier<T> access) {
    try {
      return access.get();
    } catch (ArchiveException fault) {
      if (fault.kind() == ArchiveException.Kind.LOST) {
        suspects.accept(object.lastIndex());
      }
      throw fault;
    }
  }

  private <T> T await(Callable<T> work, Runnable heartbeat) throws IOException {
    Future<T> result = downloads.submit(work);
    try {
      while (true) {
        try {
          return result.get(HEARTBEAT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException notYet) {
          heartbeat.run();
        }
      }
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the node is stopping");
    } catch (ExecutionException failed) {
      for (Throwable cause : Throwables.getCausalChain(failed)) {
        Throwables.throwIfInstanceOf(cause, ArchiveException.class);
        Throwables.throwIfInstanceOf(cause, IOException.class);
      }
      throw new IllegalStateException("a download failed", failed);
    } finally {
      // What nobody waits for leaves the queue, which is thus bounded by the readers.
      result.cancel(false);
    }
  }

  @Override
  public void close() {
    downloads.shutdownNow();
    files.invalidateAll();
  }
}
