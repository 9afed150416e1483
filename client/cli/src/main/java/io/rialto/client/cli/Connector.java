package io.rialto.client.cli;

import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.RialtoClient;
import picocli.CommandLine.Model.CommandSpec;

/** Makes a subcommand's client. A root command may be one, as in tests on virtual time. */
interface Connector {

  RialtoClient connect(ClientOptions options);

  static Connector of(CommandSpec spec) {
    return spec.root().userObject() instanceof Connector own ? own : RialtoClient::connectFailFast;
  }
}
