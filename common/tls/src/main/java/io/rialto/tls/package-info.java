/**
 * Certificates from a folder, as {@code ./rialto certs} makes it. Nodes and quote proxies have
 * theirs from one authority, clients from another: the chain alone tells who is part of a cluster.
 */
package io.rialto.tls;
