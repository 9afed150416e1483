/**
 * {@code bench scale}: Locust sends load through HAProxy while gateways come and go. It uses the
 * configuration and the locustfile that are shipped, so that it measures what users run.
 */
package io.rialto.chaos.bench.scale;
