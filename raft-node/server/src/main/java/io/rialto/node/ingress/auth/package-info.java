/**
 * Authentication and user administration: finds out who makes a call, verifies passwords, codes and
 * certificates, and turns changes of users into operations for the log.
 */
package io.rialto.node.ingress.auth;
