package io.rialto.machine;

/**
 * All that rules may know beside their rows.
 *
 * @param timeMillis log time, since 1970: the same on every node. It runs back only if {@link
 *     Service#rewindTime} agrees
 * @param user for whom a command is, or who is logged in and asks a query; else empty
 * @param isAdministrator whether the caller is one; on an open cluster everybody is
 * @param version of the rows: see {@link Service#version}
 */
public record Context(long timeMillis, String user, boolean isAdministrator, int version) {}
