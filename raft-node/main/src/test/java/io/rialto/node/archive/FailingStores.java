package io.rialto.node.archive;

import com.google.common.reflect.Reflection;
import io.rialto.node.archive.objects.ObjectStore;
import io.rialto.node.store.FragileDisk;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.ConnectException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

/** Places in one real store, of which one gets a fault after so many calls to any of them. */
final class FailingStores {
  enum Fault {
    /** The node that calls the store dies, and starts again. */
    KILLED,
    UNREACHABLE,
    FULL,
    READ_ONLY,
    /** An empty store stands in its place, as under a mount point. */
    UNMOUNTED,
    /** Another cluster's archive stands in its place. */
    FOREIGN,
    /** Uploads and downloads are damaged on their way. */
    GARBLED,
    /** Its segments are gone for good, as if it were restored from an old copy. */
    ROLLED_BACK
  }

  private final ObjectStore real;
  private final String root = UUID.randomUUID().toString();
  private final Path garbage;
  private Fault fault;
  private String place = "";
  private int callsLeft = -1;
  private Runnable onStrike;
  private boolean hasStruck;

  FailingStores(ObjectStore real, Path work) throws IOException {
    this.real = real;
    garbage = Files.writeString(work.resolve("garbage"), "garbage");
  }

  void plan(Fault planned, String url, int calls, Runnable listener) {
    fault = planned;
    place = url;
    callsLeft = calls;
    onStrike = listener;
  }

  boolean hasStruck() {
    return hasStruck;
  }

  void heal() {
    place = "";
  }

  List<ObjectStore.Listed> segmentsIn(String url) throws IOException {
    return real.list(root + url + "/audit/");
  }

  void deleteSegments(String url) throws IOException {
    for (ObjectStore.Listed object : segmentsIn(url)) {
      real.delete(object.key());
    }
  }

  ObjectStore open(String url) {
    return Reflection.newProxy(
        ObjectStore.class,
        (proxy, method, arguments) ->
            switch (method.getName()) {
              case "close" -> null;
              case "nameOf" -> url + "/" + arguments[0];
              default -> call(url, method, arguments);
            });
  }

  private Object call(String url, Method method, Object[] arguments) throws Throwable {
    if (callsLeft-- == 0) {
      strike();
    }
    Fault now = hasStruck && url.equals(place) ? fault : null;
    boolean isPut = method.getName().equals("put");
    if (now == Fault.UNREACHABLE) {
      throw new ConnectException("Connection refused");
    } else if (isPut && now == Fault.FULL) {
      throw new IOException(FragileDisk.FULL);
    } else if (isPut && now == Fault.READ_ONLY) {
      throw new AccessDeniedException(url);
    } else if (isPut && now == Fault.GARBLED) {
      arguments[1] = garbage;
    }
    arguments[0] =
        root
            + (now == Fault.UNMOUNTED || now == Fault.FOREIGN ? "/other" : url)
            + "/"
            + arguments[0];
    try {
      Object result = method.invoke(real, arguments);
      if (now == Fault.GARBLED && method.getName().equals("get")) {
        Files.writeString((Path) arguments[1], "garbage");
      }
      return result;
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }

  private void strike() throws IOException {
    hasStruck = true;
    onStrike.run();
    if (fault == Fault.KILLED) {
      throw new SteppedCluster.KilledError();
    } else if (fault == Fault.ROLLED_BACK) {
      deleteSegments(place);
    } else if (fault == Fault.FOREIGN) {
      real.put(root + "/other/rialto-archive.txt", garbage);
      real.put(root + "/other/clusters/life-other", garbage);
    }
  }
}
