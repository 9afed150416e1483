/** Unpacks a batch into calls, each of which gets what the policy would give it alone. */
package io.rialto.node.ingress.batch;
