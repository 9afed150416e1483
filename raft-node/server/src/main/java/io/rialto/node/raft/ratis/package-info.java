/**
 * Everything that depends on internals of Ratis 3.3.1: reflection, implementation classes, its
 * shaded gRPC server, and its files on disk. {@code ArrowsTest} keeps these out of all other
 * packages, except for {@link io.rialto.node.raft.ratis.floor}, which has the vote floor.
 *
 * <p>The patches inside Ratis' own classes are in the module {@code raft-node/ratis}.
 * raft-node/ratis/README.md lists every change with its test; check each before upgrading Ratis.
 */
package io.rialto.node.raft.ratis;
