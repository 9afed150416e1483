/**
 * What shows who somebody is: passwords, codes, tokens, and how long those wait who try wrong ones.
 * It knows no connection and no state: the {@code ingress} brings both together.
 */
package io.rialto.node.access;
