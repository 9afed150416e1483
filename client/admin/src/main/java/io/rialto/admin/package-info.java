/**
 * Administration: local clusters, membership, upgrade, recovery, backups and certificates.
 *
 * <p>It imports neither the server nor the quote proxy. It starts them as programs, and reaches
 * them by gRPC and by signals.
 */
package io.rialto.admin;
