package io.rialto.node.application;

/** What an adapter has fetched from outside the state for one query, before the query runs. */
public interface Prefetched {
  Prefetched NOTHING = new Prefetched() {};
}
