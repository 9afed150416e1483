/**
 * Tests production nodes on the real Ratis against Raft's safety rules, with a faulty network and
 * disks that know what was fsynced. chaos/raft-search/README.md explains how to run the seeded
 * search and how to turn a failure into a scenario.
 */
package io.rialto.node.raft.safety;
