package io.rialto.workloads.cli;

import io.rialto.client.scripted.InMemoryServer;
import io.rialto.client.sdk.VirtualClient;
import picocli.CommandLine;

/** The subcommand replay with a client on virtual time. */
public final class VirtualReplay {

  private VirtualReplay() {}

  public static CommandLine against(InMemoryServer server) {
    return new CommandLine(new ReplayVerb(options -> VirtualClient.connect(options, server)));
  }
}
