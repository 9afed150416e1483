/**
 * Commands that are sent to a cluster that is up while somebody breaks it, and looked for in the
 * audit log afterwards.
 */
package io.rialto.chaos.prove;
