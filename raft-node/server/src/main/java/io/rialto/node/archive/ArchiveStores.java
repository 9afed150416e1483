package io.rialto.node.archive;

import com.google.common.base.Stopwatch;
import com.google.common.base.Ticker;
import io.rialto.node.machine.chassis.ArchiveState;
import io.rialto.node.machine.chassis.Segments;
import io.rialto.node.machine.chassis.StateReader;
import io.rialto.node.objects.ObjectStore;
import io.rialto.node.objects.StoreAddress;
import io.rialto.node.ops.Limits;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The stores that a cluster's policies have named, and checked downloads from them. An object is
 * looked for in the current store first and then in all others, so an archive can be moved by
 * copying it. Thread-safe.
 */
public final class ArchiveStores implements AutoCloseable {
  private final Function<ArchiveState.Store, ObjectStore> opener;
  private final Map<ArchiveState.Store, ObjectStore> open = new ConcurrentHashMap<>();
  private final Ticker ticker;
  private final Set<Stopwatch> callsInFlight = ConcurrentHashMap.newKeySet();

  @FunctionalInterface
  interface Access<T> {
    T in(ObjectStore store) throws IOException;
  }

  public ArchiveStores() {
    this(store -> new StoreAddress(store.url(), store.endpoint(), store.region()).open());
  }

  ArchiveStores(Function<ArchiveState.Store, ObjectStore> opener) {
    this(opener, Ticker.systemTicker());
  }

  ArchiveStores(Function<ArchiveState.Store, ObjectStore> opener, Ticker ticker) {
    this.opener = opener;
    this.ticker = ticker;
  }

  ObjectStore of(ArchiveState.Store store) {
    return open.computeIfAbsent(store, opener);
  }

  ObjectStore current(ArchiveState state) {
    return of(state.stores().get(state.currentStore()));
  }

  /** All I/O goes through here, because a call to a hung mount neither fails nor can be ended. */
  <T> T call(ObjectStore store, Access<T> access) throws IOException {
    Stopwatch call = Stopwatch.createStarted(ticker);
    callsInFlight.add(call);
    try {
      return access.in(store);
    } finally {
      callsInFlight.remove(call);
    }
  }

  /** Whether a call has been in flight for too long. It never blocks. */
  boolean isStuck() {
    return callsInFlight.stream()
        .anyMatch(call -> call.elapsed().toMillis() > Limits.ARCHIVE_CALL_MILLIS);
  }

  /** Copies the object into a file and checks its SHA-256; throws {@link ArchiveException}. */
  void download(ArchiveState state, ArchiveObject object, Path file) {
    access(
        state,
        object,
        store -> {
          store.get(object.key(), file);
          if (!SegmentReader.isIntact(file, object.sha256())) {
            throw damaged(store, object, "its SHA-256 is wrong");
          }
          return null;
        });
  }

  /** Whether the object can be read now, and if it is cold and that is wanted, asks for it. */
  boolean isReadable(ArchiveState state, ArchiveObject object, boolean restores) {
    return access(
        state,
        object,
        store -> {
          ObjectStore.Head head =
              store.head(object.key()).orElseThrow(() -> new NoSuchFileException(object.key()));
          if (head.bytes() != object.bytes()) {
            throw damaged(
                store, object, "it has " + head.bytes() + " bytes, not " + object.bytes());
          }
          if (restores && head.temperature() == ObjectStore.Temperature.COLD) {
            store.restore(object.key());
          }
          return head.temperature() == ObjectStore.Temperature.READABLE;
        });
  }

  /**
   * What is wrong with the objects that a state refers to, judged by their presence and size.
   *
   * @return a sentence for each; it ends with the first that a store does not answer for
   */
  public List<String> checkReferences(StateReader rows) {
    ArchiveState state = ArchiveState.in(rows);
    List<String> faults = new ArrayList<>();
    for (long end : Segments.ends(rows, 0, state.watermark())) {
      for (ArchiveObject object : ArchiveObject.of(Segments.endingAt(rows, end))) {
        try {
          isReadable(state, object, false);
        } catch (ArchiveException fault) {
          faults.add(fault.getMessage());
          if (fault.kind() == ArchiveException.Kind.UNREACHABLE) {
            return faults;
          }
        }
      }
    }
    return faults;
  }

  private <T> T access(ArchiveState state, ArchiveObject object, Access<T> access) {
    List<ArchiveException> faults = new ArrayList<>();
    for (int store : places(state, object)) {
      try {
        return access(of(state.stores().get(store)), object, access);
      } catch (ArchiveException fault) {
        if (fault.kind() == ArchiveException.Kind.COLD) {
          throw fault;
        }
        faults.add(fault);
      }
    }
    boolean isLost = faults.stream().allMatch(fault -> fault.kind() == ArchiveException.Kind.LOST);
    throw new ArchiveException(
        isLost ? ArchiveException.Kind.LOST : ArchiveException.Kind.UNREACHABLE,
        faults.stream().map(Throwable::getMessage).collect(Collectors.joining("; ")),
        faults.get(0));
  }

  /** Until an object is archived, only the store that it was written to proves anything. */
  private static Set<Integer> places(ArchiveState state, ArchiveObject object) {
    Set<Integer> places = new LinkedHashSet<>(List.of(state.currentStore(), object.store()));
    if (object.lastIndex() <= state.watermark()) {
      IntStream.range(0, state.stores().size()).forEach(places::add);
    }
    return places;
  }

  private <T> T access(ObjectStore store, ArchiveObject object, Access<T> access) {
    try {
      return call(store, access);
    } catch (NoSuchFileException e) {
      throw new ArchiveException(
          ArchiveException.Kind.LOST,
          "archive object " + store.nameOf(object.key()) + " is missing",
          e);
    } catch (ObjectStore.ColdException e) {
      throw new ArchiveException(ArchiveException.Kind.COLD, e.getMessage(), e);
    } catch (IOException e) {
      throw new ArchiveException(
          ArchiveException.Kind.UNREACHABLE, "the archive cannot be read: " + reason(e), e);
    }
  }

  private static ArchiveException damaged(ObjectStore store, ArchiveObject object, String how) {
    return new ArchiveException(
        ArchiveException.Kind.LOST,
        "archive object " + store.nameOf(object.key()) + " is damaged: " + how,
        null);
  }

  /** The JDK's message for these is only the file's name. */
  static String reason(Exception failure) {
    if (failure instanceof AccessDeniedException denied) {
      return "permission denied: " + denied.getFile();
    }
    if (failure instanceof FileAlreadyExistsException taken) {
      return taken.getFile() + " is not a directory";
    }
    return failure instanceof NoSuchFileException missing
        ? missing.getFile() + " is missing"
        : Objects.requireNonNullElse(failure.getMessage(), failure.toString());
  }

  @Override
  public void close() {
    open.values().forEach(ObjectStore::close);
  }
}
