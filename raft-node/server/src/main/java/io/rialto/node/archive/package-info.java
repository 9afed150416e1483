/**
 * Moves old audit and access events to an object store, and reads them back. All of its I/O runs
 * beside applying; the state machine learns of it only through notes in the log. It never deletes
 * or overwrites an object.
 */
package io.rialto.node.archive;
