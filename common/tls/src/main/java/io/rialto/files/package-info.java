/**
 * Changes to files that must survive a power cut, and output that must not be lost unnoticed.
 * Imports nothing but the JDK, and ships in the {@code tls} artifact because servers and clients
 * both depend on that. Not an API for applications.
 */
package io.rialto.files;
