/**
 * The gRPC service and the metrics of the archive, and the way by which its progress reaches the
 * log.
 *
 * <p>{@code archive} must not import it, since reads depend on the archive and this service on
 * reads.
 */
package io.rialto.node.archive.service;
