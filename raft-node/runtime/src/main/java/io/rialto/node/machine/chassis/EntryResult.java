package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.Changes;
import java.util.List;

/**
 * What applying one entry gave.
 *
 * @param hash the hash chain's value after this entry, 32 bytes: SHA-256 over the value before and
 *     this entry's changes in their canonical form
 * @param results one for each operation of the entry, in its order
 * @param costs of those operations
 * @param acceptedFacts the facts of the entry that are now in force: not ignored as old
 * @param clusterLife the id of the life of the cluster that the entry belongs to; 0 while the rows
 *     have the fourth form
 * @param rowForm the storage format after the entry
 * @param machineVersion of the machine's own rows after the entry
 * @param moreIsDue whether something is due that the next entry has to end
 * @param nextDueMillis see {@link Machine#nextDueMillis}
 */
public record EntryResult(
    long index,
    long term,
    long logTimeMillis,
    byte[] hash,
    List<Result> results,
    EntryCosts costs,
    List<? extends Fact> acceptedFacts,
    long clusterLife,
    int rowForm,
    int machineVersion,
    boolean moreIsDue,
    long nextDueMillis,
    Changes changes) {}
