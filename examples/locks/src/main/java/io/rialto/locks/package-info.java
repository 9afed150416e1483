/**
 * A lock service (examples/locks/README.md). Like any custom state machine, it knows only {@code
 * io.rialto.machine}.
 */
package io.rialto.locks;
