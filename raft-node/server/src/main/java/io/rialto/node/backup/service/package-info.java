/**
 * The gRPC calls and the metrics of backups, and the gossip by which all nodes learn how far a
 * backup has come.
 *
 * <p>The program that takes and restores backups is {@code io.rialto.node.backup}, in the module
 * {@code tools}.
 */
package io.rialto.node.backup.service;
