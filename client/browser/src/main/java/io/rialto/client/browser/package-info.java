/**
 * The system's Chromium and an OpenAPI validator, for tests of the console; no part of any program.
 */
package io.rialto.client.browser;
