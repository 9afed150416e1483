/**
 * What every replica does alike, as plain Java on one thread: the {@code chassis}, which is the
 * same for all machines, and {@code trading}, the machine that is built in.
 *
 * <p>The same entries in the same order give the same rows and the same hash on every replica,
 * today and in ten years. Therefore these packages import only the JDK and the messages of typed
 * calls, and see no clock, no random number, no thread, no file, no hash map's order, no floating
 * point and no log.
 */
package io.rialto.node.machine;
