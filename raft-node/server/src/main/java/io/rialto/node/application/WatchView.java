package io.rialto.node.application;

import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.raft.StateView;
import java.util.Optional;
import java.util.Set;

/**
 * The state after one entry, for all who watch: what has changed behind another one is found out
 * once. One thread.
 */
public final class WatchView {
  private final StateView view;
  private final ApplicationAdapter adapter;
  private final long clusterLife;
  private long newsIndex = -1;
  private Optional<ApplicationAdapter.News> news = Optional.empty();

  public WatchView(StateView view, ApplicationAdapter adapter) {
    this.adapter = adapter;
    this.view = view;
    this.clusterLife = ClusterLife.idIn(view);
  }

  public StateView view() {
    return view;
  }

  public long logIndex() {
    return view.applied().index();
  }

  long logTimeMillis() {
    return view.applied().logTimeMillis();
  }

  /** 0 while the rows have the fourth form. */
  public long clusterLife() {
    return clusterLife;
  }

  /**
   * What has changed behind a log index; empty if that lies too far back. Only the latest answer is
   * kept, since each can be large: ask in the order of the indexes.
   */
  public Optional<ApplicationAdapter.News> changedBehind(long index) {
    if (index != newsIndex) {
      news = adapter.newsBehind(view, index);
      newsIndex = index;
    }
    return news;
  }

  /** As {@link ApplicationAdapter#tellAll}. */
  public boolean tellAll(Set<String> users, WatchReplies replies) {
    return adapter.tellAll(view, users, replies);
  }
}
