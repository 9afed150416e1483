package io.rialto.admin.certificates;

import io.rialto.admin.ExitCodes;
import io.rialto.client.cli.Reason;
import io.rialto.proto.shape.CommandShape;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code certs DIR}. */
@Command(
    name = "certs",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Makes certificates for --tls: one for nodes and quote proxies, good for a year, and two"
          + " authorities unless they are there. With --client, one for a client.",
      "Nodes and quote proxies that run take the new one without a restart."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {"0:made", "1:they could not be written", "2:bad options"})
public final class CertsVerb implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Parameters(paramLabel = "DIR", description = "Where the certificates and keys are kept.")
  private Path folder;

  @Option(
      names = "--hosts",
      paramLabel = "HOST",
      split = ",",
      splitSynopsisLabel = ",",
      description =
          "Names and addresses by which nodes and quote proxies are called (default: those of the"
              + " certificate that is there, or localhost,127.0.0.1).")
  private List<String> hosts = List.of();

  @Option(
      names = "--client",
      paramLabel = "USER",
      description = "Makes a certificate with which this user logs in, in a folder of its own.")
  private String client;

  @Option(
      names = "--console",
      paramLabel = "HOST",
      split = ",",
      splitSynopsisLabel = ",",
      description = "Makes a certificate for ./rialto console, by these names and addresses.")
  private List<String> consoles = List.of();

  @Override
  public Integer call() {
    String done;
    try {
      done = make();
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    } catch (IOException e) {
      spec.commandLine().getErr().println("certs: " + Reason.of(e));
      return ExitCodes.FAILED;
    }
    spec.commandLine().getOut().println(done);
    return ExitCodes.DONE;
  }

  private String make() throws IOException {
    if (!consoles.isEmpty()) {
      CertificateMaker.makeForConsole(folder, consoles);
      return "Made a certificate in "
          + folder
          + ". Next: ./rialto console --listen "
          + consoles.get(0)
          + " --certificate "
          + folder;
    }
    return client == null ? makeForNodes() : makeForClient();
  }

  private String makeForNodes() throws IOException {
    List<String> former = hosts.isEmpty() ? CertificateMaker.hosts(folder) : hosts;
    List<String> named = former.isEmpty() ? List.of("localhost", "127.0.0.1") : former;
    CertificateMaker.make(folder, named);
    return "Made certificates for "
        + String.join(", ", named)
        + " in "
        + folder
        + ". Next: start each node and quote proxy with --tls and a copy without the *-ca.key, which"
        + " sign further ones; clients need nodes-ca.crt alone.";
  }

  private String makeForClient() throws IOException {
    CommandShape.checkUser(client)
        .ifPresent(
            fault -> {
              throw new IllegalArgumentException(fault);
            });
    Path own = CertificateMaker.makeClient(folder, client);
    return "Made " + own + ". Next: ./rialto login " + client + " --certificate " + own;
  }
}
