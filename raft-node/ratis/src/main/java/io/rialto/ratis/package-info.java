/**
 * Applies Rialto's safety patches to the released classes of Ratis' server at build time. The
 * patches themselves are in Ratis' packages, so that the compiler checks their use of its
 * internals. raft-node/ratis/README.md describes each defect.
 *
 * <p>This module holds no Ratis source, and must know nothing of the node but {@link
 * io.rialto.ratis.PatchListener}.
 */
package io.rialto.ratis;
