/** {@code cluster} and its parts: options into calls, results into lines or JSON. */
package io.rialto.admin.cluster.cli;
