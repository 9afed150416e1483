/**
 * Authentication and user administration: finds out who makes a call, verifies passwords, codes and
 * certificates, and turns changes of users into operations for the log.
 *
 * <p>Rights to write are decided by the state machine when an entry is applied. This package
 * decides only what a node answers by itself.
 */
package io.rialto.node.ingress.auth;
