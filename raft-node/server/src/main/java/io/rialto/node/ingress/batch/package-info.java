/** Unpacks a gateway's batch into calls that pass the policy one by one. */
package io.rialto.node.ingress.batch;
