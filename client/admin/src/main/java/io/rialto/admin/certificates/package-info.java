/** The making of certificates, for {@code ./rialto certs} and for clusters on this machine. */
package io.rialto.admin.certificates;
