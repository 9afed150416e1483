/**
 * Imports a class list, for the command line and the console: it reads a roster, matches its rows
 * with the cluster's users, and sends the changes. Only {@link
 * io.rialto.client.cli.roster.RosterImport} calls a node. Nothing here may log, because its texts
 * have real names.
 */
package io.rialto.client.cli.roster;
