package io.rialto.tls;

/**
 * A peer whose certificate has failed a TLS handshake of this program.
 *
 * @param peer the host:port that this program called or, for a caller, the hosts in its certificate
 * @param reason what is wrong with the certificate, in one line
 */
public record RefusedPeer(String peer, String reason) {}
