/**
 * Certificates from a folder, as {@code ./rialto certs} makes it. Where nodes and clients have
 * separate CAs, the chain alone tells who is part of a cluster; where they share one, host names
 * do.
 */
package io.rialto.tls;
