/**
 * Text as spreadsheets save it, for the readers of workloads and rosters. It opens no files, and
 * knows nothing of what the values mean.
 */
package io.rialto.client.cli.sheet;
