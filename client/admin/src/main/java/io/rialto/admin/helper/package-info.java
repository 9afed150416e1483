/**
 * What belongs to a cluster of {@code ./rialto cluster up} beside its members: the console, and the
 * helper that keeps it running and hurts members when an administrator asks for it on the page. The
 * console itself may start no process.
 */
package io.rialto.admin.helper;
