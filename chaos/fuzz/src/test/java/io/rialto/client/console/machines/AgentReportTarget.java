package io.rialto.client.console.machines;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rialto.chaos.fuzz.FuzzTarget;
import io.rialto.client.console.view.HostLoad;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The lines that an agent sends. Each figure that the console derives is finite or unknown. */
public final class AgentReportTarget implements FuzzTarget {
  private static final String REPORT =
      """
      {"uptimeMillis":%d.000,"processorMillis":%d.000,"processors":2.000,\
      "memoryUsedBytes":1.000,"memoryBytes":4.000,"receivedBytes":7.000,"sentBytes":9.000,\
      "diskUsedBytes":1.000,"diskBytes":2.000,\
      "temperatureCelsius":45.500,"temperatureMaxCelsius":90.000}
      """;

  @Override
  public List<byte[]> seeds() {
    return List.of(
        (REPORT.formatted(1_000, 10) + REPORT.formatted(2_000, 510)).getBytes(ISO_8859_1),
        "{\"uptimeMillis\":1e3,\"other\":[null,{\"a\":\"b\"}]}\n".getBytes(ISO_8859_1));
  }

  @Override
  public boolean accepts(byte[] input) {
    MachineDesk desk = new MachineDesk();
    for (String line : new String(input, ISO_8859_1).lines().toList()) {
      try {
        desk.heard("id", "name", line.getBytes(ISO_8859_1), 0);
      } catch (IOException refused) {
        return false;
      }
      HostLoad load = desk.views(0).get(0).load();
      assertTrue(
          Stream.of(
                  load.processor(),
                  load.memory(),
                  load.disk(),
                  load.networkBytes(),
                  load.celsius(),
                  load.heat())
              .filter(Objects::nonNull)
              .allMatch(Double::isFinite),
          load::toString);
    }
    return true;
  }
}
