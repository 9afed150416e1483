/**
 * What a machine of one's own is written against (docs/coding/your-own-machine.md): a {@link
 * io.rialto.machine.Service} for the nodes, a {@link io.rialto.machine.Model} for chaos runs. It
 * must know no engine, no database and no gRPC.
 */
package io.rialto.machine;
