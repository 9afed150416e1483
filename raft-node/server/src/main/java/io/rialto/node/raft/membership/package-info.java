/**
 * Adds and removes members on the leader, one at a time, and keeps the list of members in step with
 * the Raft configuration.
 *
 * <p>No change may cost the quorum: a new node is a learner until it has applied the log, and a
 * member is removed only while a majority of the others answers.
 */
package io.rialto.node.raft.membership;
