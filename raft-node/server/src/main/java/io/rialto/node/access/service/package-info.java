/**
 * The gRPC services for users, logins, API keys, invitations and the class list. They verify
 * passwords, codes and certificates, and turn changes into operations for the log.
 *
 * <p>Only an administrator's login can read students' names and numbers. {@code RosterPrivacyTest}
 * checks every gRPC method for them, and {@code ConsolePrivacyTest} every route of the console.
 *
 * <p>Passwords are Argon2id hashes (19 MiB, 2 iterations, 1 lane). To spare the leader's CPU, a
 * follower computes them, one at a time and with a bounded queue.
 */
package io.rialto.node.access.service;
