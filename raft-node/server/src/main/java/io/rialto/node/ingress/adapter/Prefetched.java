package io.rialto.node.ingress.adapter;

/** What an adapter has fetched from outside the state for one query, before the query runs. */
public interface Prefetched {
  Prefetched NOTHING = new Prefetched() {};
}
