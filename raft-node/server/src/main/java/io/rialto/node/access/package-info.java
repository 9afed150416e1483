/**
 * What shows who somebody is: passwords, codes, tokens, and how long those wait who try wrong ones.
 * It knows no connection: {@code ingress.auth} and {@code access.service} bring both together.
 */
package io.rialto.node.access;
