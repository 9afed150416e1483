package io.rialto.node.archive;

import com.google.common.base.Stopwatch;
import com.google.common.base.Ticker;
import io.rialto.node.archive.objects.ObjectStore;
import io.rialto.node.archive.objects.StoreAddress;
import io.rialto.node.machine.chassis.ArchiveState;
import io.rialto.node.machine.chassis.Segments;
import io.rialto.node.machine.rows.StateReader;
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
 * The stores that a cluster's policies have named, and checked downloads from them. A reader looks
 * for an object in the current store first and then in all others, so a move interrupts no read.
 * Whatever proves something names one store. Thread-safe.
 */
public final class ArchiveStores implements AutoCloseable {
  /** A call to the archive's store that has been in flight for so long raises the alarm. */
  static final int ARCHIVE_CALL_MILLIS = 60_000;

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

  Pause newPause() {
    return new Pause(ticker);
  }

  /** The places of all stores but the current one. */
  static List<Integer> earlier(ArchiveState state) {
    return IntStream.range(0, state.stores().size())
        .filter(place -> place != state.currentStore())
        .boxed()
        .toList();
  }

  ObjectStore of(ArchiveState.Store store) {
    return open.computeIfAbsent(store, opener);
  }

  /** For a store that no policy names yet; the caller closes it. */
  ObjectStore openOnce(StoreAddress address) {
    return opener.apply(
        new ArchiveState.Store(address.url(), address.endpoint(), address.region()));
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
    return callsInFlight.stream().anyMatch(call -> call.elapsed().toMillis() > ARCHIVE_CALL_MILLIS);
  }

  /** Copies the object into a file and checks its SHA-256; throws {@link ArchiveException}. */
  void download(ArchiveState state, ArchiveObject object, Path file) {
    anywhere(
        state,
        object,
        store -> {
          download(store, object, file);
          return null;
        });
  }

  void download(ObjectStore from, ArchiveObject object, Path file) {
    access(
        from,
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
    return anywhere(state, object, store -> isReadable(store, object, restores));
  }

  boolean isReadable(ObjectStore in, ArchiveObject object, boolean restores) {
    return access(
        in,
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
   * Checks the object in the current store; false if it is cold, so that only its size is known.
   */
  boolean verify(ArchiveState state, ArchiveObject object, Path file) {
    try {
      download(current(state), object, file);
      return true;
    } catch (ArchiveException fault) {
      fault.rethrowUnless(ArchiveException.Kind.COLD);
      isReadable(current(state), object, false);
      return false;
    }
  }

  /** The current store's fault, and what the earlier stores have in the object's place. */
  String withEarlierStores(ArchiveState state, ArchiveObject object, ArchiveException fault) {
    StringBuilder text = new StringBuilder(fault.getMessage());
    for (int place : earlier(state)) {
      ArchiveState.Store store = state.stores().get(place);
      try {
        isReadable(of(store), object, false);
        return fault.getMessage() + "; the earlier store " + store.url() + " still holds it";
      } catch (ArchiveException neither) {
        text.append("; ").append(neither.getMessage());
      }
    }
    return text.toString();
  }

  /**
   * What is wrong with the objects that a state refers to, judged by their presence and size in its
   * current store.
   *
   * @return a sentence for each; it ends with the first that a store does not answer for
   */
  public List<String> checkReferences(StateReader rows) {
    ArchiveState state = ArchiveState.in(rows);
    List<String> faults = new ArrayList<>();
    for (long end : Segments.ends(rows, 0, state.watermark())) {
      if (state.holdings().declaredLost().contains(end)) {
        continue;
      }
      for (ArchiveObject object : ArchiveObject.of(Segments.endingAt(rows, end))) {
        try {
          isReadable(current(state), object, false);
        } catch (ArchiveException fault) {
          if (fault.kind() == ArchiveException.Kind.UNREACHABLE) {
            faults.add(fault.getMessage());
            return faults;
          }
          faults.add(withEarlierStores(state, object, fault));
        }
      }
    }
    return faults;
  }

  private <T> T anywhere(
      ArchiveState state, ArchiveObject object, Function<ObjectStore, T> access) {
    List<ArchiveException> faults = new ArrayList<>();
    for (int store : places(state, object)) {
      try {
        return access.apply(of(state.stores().get(store)));
      } catch (ArchiveException fault) {
        if (fault.kind() == ArchiveException.Kind.COLD) {
          throw fault;
        }
        faults.add(fault);
      }
    }
    // A retired store never answers again, and must not make a loss look temporary.
    boolean isDecidedByCurrent =
        object.store() == state.currentStore()
            || state.holdings().move().isFinished()
            || state.holdings().declaredLost().contains(object.lastIndex());
    boolean isLost =
        faults.stream()
            .limit(isDecidedByCurrent ? 1 : faults.size())
            .allMatch(fault -> fault.kind() == ArchiveException.Kind.LOST);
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
