/**
 * One node as a program.
 *
 * <p>Only the apply thread changes the replicated state. These are the node's threads, and what
 * each may wait for:
 *
 * <ul>
 *   <li>gRPC's event loops and {@code rialto-call} authenticate, validate and forward calls, and
 *       wait only for a lookup of a few rows.
 *   <li>{@code rialto-sequencer} orders commands, and also waits for Ratis to accept an entry.
 *   <li>Ratis' network threads, log worker and appenders wait for the log, the disk and the
 *       network. Its {@code StateMachineUpdater} is the apply thread, and waits for RocksDB.
 *   <li>{@code rialto-responder}, {@code rialto-quote-desk} and {@code rialto-password} wait for
 *       nothing.
 *   <li>{@code rialto-read}, {@code rialto-query}, {@code rialto-watch} and {@code rialto-ranking}
 *       (for more than 1,000 accounts) wait for RocksDB. {@code rialto-scan} streams dumps, and
 *       also waits for the archive and the client.
 *   <li>{@code rialto-listings} waits for the quote proxy, {@code rialto-cluster} for the apply
 *       thread, and {@code raft-events} for Ratis.
 *   <li>{@code raft-maintenance}, {@code rialto-scrub}, {@code rialto-disk}, {@code rialto-backup},
 *       {@code rialto-backup-marks} and the archive's threads wait for the disk, the last three
 *       also for the network.
 * </ul>
 *
 * <p>A state machine comes as an {@code Application}, so a node with a custom one needs no class of
 * trading. Each layer sees only its part of that: the runtime a {@code Machine}, Raft and storage a
 * {@code HostedMachine}, the sequencer each {@code Request} with {@code ExternalInput}, {@code
 * SettingGate} and {@code EntryCap}, and the gRPC services an {@code ApplicationAdapter}.
 *
 * <p>A command passes through the packages {@code ingress}, {@code sequencer}, {@code raft}, {@code
 * machine} and {@code store}, in that order.
 */
package io.rialto.node;
