/**
 * The HTTP API for programs (docs/reference/openapi.yaml). It must keep nothing that a later
 * request needs: logins and idempotency keys are replicated state, so any instance serves any
 * request, a retry too.
 */
package io.rialto.client.console.api;
