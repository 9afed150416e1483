package io.rialto.client.console.machines;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** The script that a machine runs, and the line with which somebody starts it there. */
public final class AgentScript {

  /** Nothing in it means anything to a shell. */
  private static final Pattern ADDRESS =
      Pattern.compile("https?://[A-Za-z0-9.:\\[\\]-]+(/[A-Za-z0-9._-]+)*");

  private final String template;
  private final Supplier<String> pin;

  /**
   * @param pin of the console's certificate in use, as curl takes it; empty if it speaks plain text
   */
  public AgentScript(Supplier<String> pin) throws IOException {
    this.pin = pin;
    try (InputStream in = AgentScript.class.getResourceAsStream("agent.sh")) {
      template = new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /** Refuses what could be more than an address once it stands in a shell. */
  private static String checked(String address) {
    if (!ADDRESS.matcher(address).matches()) {
      throw new IllegalArgumentException("not an address of a console: " + address);
    }
    return address;
  }

  /**
   * @param address of the console, as its visitor knows it
   */
  String line(String address, String invitation) {
    String pinned = pin.get();
    String trust = pinned.isEmpty() ? "" : "-k --pinnedpubkey '" + pinned + "' ";
    return "curl -fsS " + trust + checked(address) + "/agent/" + invitation + " | sh";
  }

  /**
   * @param addresses of all consoles that are to be told
   */
  String text(List<String> addresses, String key) {
    addresses.forEach(AgentScript::checked);
    return template
        .replace("@CONSOLES@", String.join(" ", addresses))
        .replace("@PIN@", pin.get())
        .replace("@KEY@", key);
  }
}
