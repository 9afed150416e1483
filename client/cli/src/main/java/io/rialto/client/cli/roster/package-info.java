/**
 * Reads a roster and matches its rows with a cluster's users, for the command line and the console.
 * It calls no node, and must not log, because its texts have real names.
 */
package io.rialto.client.cli.roster;
