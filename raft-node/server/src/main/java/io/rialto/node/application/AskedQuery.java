package io.rialto.node.application;

import io.rialto.node.access.Identity;
import io.rialto.node.archive.Archive;
import io.rialto.node.raft.StateView;
import io.rialto.proto.trading.MachineCall;

/**
 * A query with what it is answered from.
 *
 * @param asker as the view knows them
 * @param isLinearizable whether the view has all that was acknowledged before the query
 * @param prefetched what {@link ApplicationAdapter#whenDue} has given
 */
public record AskedQuery(
    MachineCall call,
    Identity asker,
    StateView view,
    boolean isLinearizable,
    Archive archive,
    Prefetched prefetched) {}
