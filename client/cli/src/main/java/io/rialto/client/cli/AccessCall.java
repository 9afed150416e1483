package io.rialto.client.cli;

import io.grpc.MethodDescriptor;
import io.rialto.client.sdk.AccessClient;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.CommandResult;
import io.rialto.client.sdk.RejectedException;
import io.rialto.proto.access.AccessReply;
import io.rialto.proto.trading.ResultCode;
import java.io.IOException;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** What the verbs about users and log-ins have in common. */
@Command(mixinStandardHelpOptions = true, sortOptions = false)
abstract class AccessCall {

  @Spec CommandSpec spec;

  @ArgGroup(exclusive = true)
  private ClusterPlace place = new ClusterPlace();

  @Option(
      names = "--as",
      paramLabel = "USER",
      description = "Use this user's stored login (default: the most recent login).")
  private String user;

  /** What is done with a connection; returns the exit code. */
  interface Work {
    int on(AccessClient client, Console console) throws IOException;
  }

  /** Does what only asks nodes: it fails if none answers. */
  int ask(Work work) {
    return run(work, ExitCodes.RETRY);
  }

  /** Does what reads or writes files too, which alone can fail: of nodes there is a reply. */
  int run(Work work) {
    return run(work, ExitCodes.USAGE);
  }

  private int run(Work work, int whenItFails) {
    Console console = new Console(spec.commandLine());
    ClientOptions options;
    try {
      options = options();
    } catch (IOException | IllegalArgumentException fault) {
      console.complain(verb() + ": " + fault.getMessage());
      return ExitCodes.USAGE;
    }
    int exitCode = run(work, whenItFails, options, console);
    if (exitCode == ExitCodes.UNKNOWN) {
      ChangeOptions.of(spec).map(ChangeOptions::adviceIfUnknown).ifPresent(console::complain);
    }
    return exitCode;
  }

  private int run(Work work, int whenItFails, ClientOptions options, Console console) {
    try (AccessClient client = AccessClient.connectFailFast(options)) {
      return work.on(ChangeOptions.of(spec).map(id -> id.applyTo(client)).orElse(client), console);
    } catch (CallFailedException failure) {
      return tell(console, failure.code(), failure.getMessage(), "");
    } catch (RejectedException refused) {
      console.complain(verb() + ": " + refused.getMessage());
      return ExitCodes.REJECTED;
    } catch (IOException fault) {
      console.complain(verb() + ": " + Reason.of(fault));
      return whenItFails;
    } catch (IllegalArgumentException fault) {
      console.complain(verb() + ": " + fault.getMessage());
      return ExitCodes.USAGE;
    }
  }

  ClientOptions options() throws IOException {
    return options(place);
  }

  /** How the cluster is reached, and as whom. */
  ClientOptions options(ClusterPlace cluster) throws IOException {
    return cluster.options(user);
  }

  /** One call that changes something. */
  <Q> int change(MethodDescriptor<Q, AccessReply> method, Q request, String done) {
    return run(
        (client, console) -> {
          AccessReply reply = client.call(method, request);
          return tell(console, reply.getCode(), reply.getMessage(), done);
        });
  }

  int tell(Console console, ResultCode code, String message, String done) {
    if (code == ResultCode.OK) {
      console.print(done);
      if (!message.isEmpty()) {
        console.complain(verb() + ": " + message);
      }
      return ExitCodes.DONE;
    }
    // The state machine's rejections begin with their code, and other refusals do not.
    String prefix = code + ": ";
    console.complain(verb() + ": " + (message.startsWith(prefix) ? "" : prefix) + message);
    return ExitCodes.of(CommandResult.Kind.of(code.getNumber()));
  }

  /** Where tokens for this cluster are kept. */
  LogInFile logIns() throws IOException {
    return place.logins();
  }

  /** The value of {@code --url}, or if that is null the cluster's own console. */
  String consoleUrl(String url) throws IOException {
    if (url == null) {
      return place.consoleUrl();
    }
    ConsoleUrl given = ConsoleUrl.of("--url", url);
    return given.origin() + given.path();
  }

  String whose() {
    return user;
  }

  private String verb() {
    return spec.qualifiedName(" ").replaceFirst("^rialto ", "");
  }
}
