package io.rialto.chaos.run;

import io.rialto.admin.cluster.Cluster;
import io.rialto.chaos.fault.Fault;
import io.rialto.chaos.fault.FaultKind;
import io.rialto.chaos.fault.Target;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;

/** The archive's store is in trouble, and a node is killed at one step of archiving. */
final class ArchiveBreak implements Fault {
  private static final Duration PATIENCE = Duration.ofSeconds(90);

  /** A step that the trouble keeps nodes from reaching in this time is met with a slow store. */
  private static final long TROUBLE_SECONDS = 3;

  enum Step {
    LOOKING("looks for a segment's objects"),
    UPLOADING_EVENTS("uploads a segment's events"),
    UPLOADING_INDEX("uploads a segment's index"),
    READING_BACK("reads its upload back"),
    CONFIRMING("checks another node's upload"),
    DELETING("deletes archived rows");

    private final String words;

    Step(String words) {
      this.words = words;
    }
  }

  private final ArchiveFaults archive;
  private final Cluster cluster;
  private final FaultyStore store;
  private final FaultyStore.Trouble trouble;
  private final Step step;
  private final CompletableFuture<String> killed = new CompletableFuture<>();
  private String uploader = "";

  ArchiveBreak(
      ArchiveFaults archive,
      Cluster cluster,
      FaultyStore store,
      FaultyStore.Trouble trouble,
      Step step) {
    this.archive = archive;
    this.cluster = cluster;
    this.store = store;
    this.trouble = trouble;
    this.step = step;
  }

  @Override
  public FaultKind kind() {
    return FaultKind.KILL;
  }

  @Override
  public Target target() {
    return Target.FOLLOWER;
  }

  /** Until the step comes, it may be any node. */
  @Override
  public List<String> members() {
    return killed.isDone() && !killed.isCompletedExceptionally()
        ? List.of(killed.join())
        : cluster.nodes();
  }

  @Override
  public String sentence() {
    return "the store is "
        + trouble.name().toLowerCase(Locale.ROOT).replace("wrong_bytes", "returning wrong bytes")
        + ", and "
        + String.join(" or ", members())
        + " is killed as it "
        + step.words;
  }

  @Override
  public void inject() throws IOException, InterruptedException {
    archive.awaitAlarm(false, PATIENCE);
    store.have(trouble);
    if (trouble != FaultyStore.Trouble.SLOW) {
      archive.awaitAlarm(true, PATIENCE);
    }
    store.watch(this::meet);
    if (!isKilledWithin(TROUBLE_SECONDS)) {
      store.have(FaultyStore.Trouble.SLOW);
      if (!isKilledWithin(PATIENCE.toSeconds())) {
        throw new IOException("no node came to that step");
      }
      store.have(trouble);
    }
  }

  private boolean isKilledWithin(long seconds) throws IOException, InterruptedException {
    try {
      killed.get(seconds, TimeUnit.SECONDS);
      return true;
    } catch (TimeoutException notYet) {
      return false;
    } catch (ExecutionException failed) {
      throw new IOException(failed.getCause().getMessage(), failed);
    }
  }

  private synchronized void meet(FaultyStore.Request request) {
    if (!request.key().endsWith(".zst")) {
      return;
    }
    boolean isGet = request.method().equals("GET");
    boolean isPut = request.method().equals("PUT");
    boolean isOfEvents = request.key().endsWith(".events.zst");
    boolean isUploader = request.node().equals(uploader);
    boolean isConfirming = isGet && !isUploader && !uploader.isEmpty();
    uploader = isGet ? uploader : request.node();
    boolean isMet =
        switch (step) {
          case LOOKING -> !isGet && !isPut;
          case UPLOADING_EVENTS -> isPut && isOfEvents;
          case UPLOADING_INDEX -> isPut && !isOfEvents;
          case READING_BACK -> isGet && isUploader;
          case CONFIRMING -> isConfirming;
          case DELETING -> isConfirming && isOfEvents;
        };
    if (isMet) {
      store.watch(later -> {});
      if (step == Step.DELETING) {
        long before = archive.watermark(request.node());
        new Thread(() -> killOnceArchived(request.node(), before), "chaos-deleting").start();
      } else {
        kill(request.node());
      }
    }
  }

  /** A node deletes its rows within moments of the watermark's move. */
  private void killOnceArchived(String node, long before) {
    while (!killed.isDone() && archive.watermark(node) <= before) {
      LockSupport.parkNanos(RunLimits.LOOK_EVERY.toNanos());
    }
    kill(node);
  }

  private synchronized void kill(String node) {
    try {
      if (!killed.isDone()) {
        cluster.kill(node);
        killed.complete(node);
      }
    } catch (IOException e) {
      killed.completeExceptionally(e);
    }
  }

  @Override
  public void heal() throws IOException, InterruptedException {
    synchronized (this) {
      killed.cancel(false);
    }
    store.watch(later -> {});
    store.have(FaultyStore.Trouble.NONE);
    for (String node : cluster.nodes()) {
      if (!cluster.isRunning(node)) {
        cluster.launch(node);
        cluster.awaitReady(node);
      }
    }
  }
}
