package io.rialto.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.chaos.bench.capacity.Forecast;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Every limit that the reference shows exists in the code with that value. */
class LimitsReferenceTest {

  private static final Path ROOT = BuiltPrograms.root();
  private static final Pattern ROW = Pattern.compile("\\| `([A-Z_0-9]+)` \\| ([^|]+) \\|.*");

  /** Where all modules' classes are; their programs are built before this module's tests. */
  private static final List<String> MODULES =
      List.of(
          "proto",
          "common/machine",
          "raft-node/runtime",
          "raft-node/trading",
          "raft-node/server",
          "client/sdk",
          "client/cli",
          "client/console",
          "quote-proxy",
          "workloads",
          "client/admin");

  /** The class that holds each section's limits. */
  private static final Map<String, String> CLASSES =
      Map.ofEntries(
          Map.entry("Commands", "io.rialto.proto.shape.ShapeLimits"),
          Map.entry("Sessions and logins", "io.rialto.node.machine.chassis.ChassisLimits"),
          Map.entry("Custom state machines", "io.rialto.machine.plugin.RuleLimits"),
          Map.entry("Jars", "io.rialto.node.plugged.PluggedLimits"),
          Map.entry("Orders, transfers and events", "io.rialto.node.machine.trading.MachineLimits"),
          Map.entry("Nodes", "io.rialto.node.ops.Limits"),
          Map.entry("Console", "io.rialto.client.console.ops.ConsoleLimits"),
          Map.entry("Rosters", "io.rialto.client.cli.roster.RosterLimits"),
          Map.entry("Workloads", "io.rialto.workloads.WorkloadLimits"),
          Map.entry("Local clusters", "io.rialto.admin.cluster.ClusterLimits"),
          Map.entry("Java SDK", "io.rialto.client.sdk.ClientLimits"),
          Map.entry("Quote proxy", "io.rialto.quoteproxy.Limits"));

  /** The Python client's test_limits.py checks this section. */
  private static final String PYTHON = "Python client";

  /** {@code PolicyTableTest} and {@code RoutePolicyTest} check these sections. */
  private static final List<String> POLICIES = List.of("Policy table", "Route policy");

  @Test
  void everyLimitInTheReferenceExistsWithThatValue() throws Exception {
    Map<String, Map<String, String>> sections = documented();
    sections.remove(PYTHON);
    assertThat(sections).containsOnlyKeys(CLASSES.keySet());
    for (String section : sections.keySet()) {
      assertThat(held(CLASSES.get(section))).containsAllEntriesOf(sections.get(section));
    }
  }

  @Test
  void theCapacityReportKnowsTheRequestTablesLimits() throws Exception {
    assertThat(held(CLASSES.get("Sessions and logins")))
        .containsEntry("REQUESTS_MAX", numbered(Forecast.REQUESTS_MAX))
        .containsEntry("REQUEST_LIFE_MILLIS", numbered(Forecast.REQUEST_LIFE_MILLIS));
  }

  private static Map<String, Map<String, String>> documented() throws IOException {
    Map<String, Map<String, String>> sections = new TreeMap<>();
    String section = "";
    for (String line : Files.readAllLines(ROOT.resolve("docs/reference/limits.md"))) {
      if (line.startsWith("## ")) {
        section = line.substring("## ".length());
      } else if (line.startsWith("| `") && !POLICIES.contains(section)) {
        Matcher row = ROW.matcher(line);
        assertThat(row.matches()).as(line).isTrue();
        Map<String, String> rows = sections.computeIfAbsent(section, name -> new TreeMap<>());
        rows.put(row.group(1), row.group(2).strip());
      }
    }
    return sections;
  }

  private static Map<String, String> held(String type)
      throws IOException, ReflectiveOperationException {
    URL[] places = new URL[MODULES.size()];
    for (int i = 0; i < places.length; i++) {
      places[i] = ROOT.resolve(MODULES.get(i)).resolve("target/classes").toUri().toURL();
    }
    Map<String, String> limits = new TreeMap<>();
    try (URLClassLoader classes = new URLClassLoader(places, null)) {
      for (Field field : classes.loadClass(type).getDeclaredFields()) {
        boolean isNumber = field.getType().isPrimitive() || field.getType() == Duration.class;
        if (Modifier.isStatic(field.getModifiers()) && isNumber) {
          field.setAccessible(true);
          limits.put(field.getName(), shown(field.get(null)));
        }
      }
    }
    return limits;
  }

  private static String shown(Object value) {
    if (value instanceof Duration duration) {
      boolean whole = duration.toMillisPart() == 0;
      return whole
          ? numbered(duration.toSeconds()) + " seconds"
          : numbered(duration.toMillis()) + " millis";
    }
    return value instanceof Number number && number.doubleValue() == number.longValue()
        ? numbered(number.longValue())
        : value.toString();
  }

  private static String numbered(long value) {
    return String.format(Locale.ROOT, "%,d", value);
  }
}
