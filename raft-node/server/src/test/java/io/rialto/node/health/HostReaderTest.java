package io.rialto.node.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rialto.proto.cluster.HostFigures;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files as kernels write them, below a directory of the test's. */
class HostReaderTest {

  private static final long GIGABYTE = 1L << 30;

  @TempDir private Path root;

  @BeforeEach
  void aComputerWithTwoProcessors() throws IOException {
    write("proc/uptime", "3600.25 7100.00\n");
    write(
        "proc/stat",
        """
        cpu  100 10 30 5000 700 0 20 40 9 0
        cpu0 50 5 15 2500 350 0 10 20 9 0
        cpu1 50 5 15 2500 350 0 10 20 0 0
        intr 123456 0 9
        ctxt 99
        """);
    write(
        "proc/meminfo",
        """
        MemTotal:        4194304 kB
        MemFree:          131072 kB
        MemAvailable:    3145728 kB
        HugePages_Total:       0
        """);
    write(
        "proc/net/dev",
        """
        Inter-|   Receive                                                |  Transmit
         face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs
            lo:  999999    10    0    0    0     0          0         0   999999      10    0
          eth0: 1000       9     0    0    0     0          0         0       70       3    0
        wlan0:200          9     0    0    0     0          0         0        5       3    0
        """);
  }

  private void write(String file, String text) throws IOException {
    Path path = root.resolve(file);
    Files.createDirectories(path.getParent());
    Files.writeString(path, text);
  }

  private HostFigures read() {
    return new HostReader(root, root).read();
  }

  @Test
  void aComputersOwnFiguresCountWithoutLimits() throws IOException {
    write("proc/self/cgroup", "0::/user.slice/user-0.slice\n");
    write("sys/fs/cgroup/cgroup.controllers", "cpu memory\n");
    write("sys/fs/cgroup/user.slice/cpu.max", "max 100000\n");
    write("sys/fs/cgroup/user.slice/memory.max", "max\n");

    HostFigures figures = read();

    assertThat(figures.getUptimeMillis()).isEqualTo(3_600_250);
    assertThat(figures.getProcessors()).isEqualTo(2);
    assertThat(figures.getProcessorMillis()).isEqualTo(2_000);
    assertThat(figures.getMemoryBytes()).isEqualTo(4 * GIGABYTE);
    assertThat(figures.getMemoryUsedBytes()).isEqualTo(GIGABYTE);
    assertThat(figures.getReceivedBytes()).isEqualTo(1_200);
    assertThat(figures.getSentBytes()).isEqualTo(75);
    assertThat(figures.getDiskBytes()).isGreaterThan(figures.getDiskUsedBytes());
    assertThat(figures.hasTemperatureCelsius()).as("no sensor is no zero").isFalse();
  }

  /** As systemd does it: the limit may be that of a group above. */
  @Test
  void theTightestLimitOfTheSecondVersionCounts() throws IOException {
    writeControlGroups();

    HostFigures figures = read();

    assertThat(figures.getProcessors()).isEqualTo(0.5);
    assertThat(figures.getProcessorMillis()).isEqualTo(7_000);
    assertThat(figures.getMemoryBytes()).isEqualTo(GIGABYTE);
    assertThat(figures.getMemoryUsedBytes()).isEqualTo(5_000);
  }

  /** A container sees its own group as the topmost, though the kernel names another. */
  @Test
  void theLimitsOfAContainerCountInTheFirstVersionToo() throws IOException {
    write("proc/self/cgroup", "4:memory:/docker/f00\n2:cpuacct,cpu:/docker/f00\n0::/\n");
    write("sys/fs/cgroup/cpu/cpu.cfs_quota_us", "25000\n");
    write("sys/fs/cgroup/cpu/cpu.cfs_period_us", "100000\n");
    write("sys/fs/cgroup/cpuacct/cpuacct.usage", "3000000000\n");
    write("sys/fs/cgroup/memory/memory.limit_in_bytes", "536870912\n");
    write("sys/fs/cgroup/memory/memory.usage_in_bytes", "9000\n");
    write("sys/fs/cgroup/memory/memory.stat", "inactive_file 1\ntotal_inactive_file 3000\n");

    HostFigures figures = read();

    assertThat(figures.getProcessors()).isEqualTo(0.25);
    assertThat(figures.getProcessorMillis()).isEqualTo(3_000);
    assertThat(figures.getMemoryBytes()).isEqualTo(GIGABYTE / 2);
    assertThat(figures.getMemoryUsedBytes()).isEqualTo(6_000);
  }

  @Test
  void aLimitThatIsNoneDoesNotCount() throws IOException {
    write("sys/fs/cgroup/cpu/cpu.cfs_quota_us", "-1\n");
    write("sys/fs/cgroup/cpu/cpu.cfs_period_us", "100000\n");
    write("sys/fs/cgroup/memory/memory.limit_in_bytes", "9223372036854771712\n");

    assertThat(read().getProcessors()).isEqualTo(2);
    assertThat(read().getMemoryBytes()).isEqualTo(4 * GIGABYTE);
  }

  @Test
  void theSensorClosestToItsBoundTellsTheTemperature() throws IOException {
    writeSensors();

    assertThat(read().getTemperatureCelsius()).isEqualTo(55.85);
    assertThat(read().getTemperatureMaxCelsius()).isEqualTo(84.85);
  }

  /** A failure names its seed; {@code -Drialto.seed} repeats it. */
  @Tag("full")
  @RepeatedTest(50)
  void filesThatAreCutOffOrMadeUpLeaveFiguresOut() throws IOException {
    long seed = Long.getLong("rialto.seed", System.nanoTime());
    Random random = new Random(seed);
    writeControlGroups();
    writeSensors();
    List<Path> files;
    try (Stream<Path> all = Files.walk(root)) {
      files = all.filter(Files::isRegularFile).toList();
    }
    for (Path file : files) {
      byte[] text = Files.readAllBytes(file);
      if (random.nextInt(3) == 0 && text.length > 0) {
        text[random.nextInt(text.length)] = (byte) random.nextInt(256);
      }
      int length = random.nextInt(3) == 0 ? random.nextInt(text.length + 1) : text.length;
      Files.writeString(
          file,
          new String(text, 0, length, StandardCharsets.ISO_8859_1),
          StandardCharsets.ISO_8859_1);
    }

    HostFigures figures = read();

    assertThat(figures.hasProcessors() && figures.getProcessors() <= 0).as("%d", seed).isFalse();
    assertThat(figures.getDiskBytes()).as("%d", seed).isPositive();
  }

  @Test
  void thisComputerHasFigures() {
    HostReader reader = new HostReader(Path.of("."));
    HostFigures before = reader.read();
    assertThat(before.getProcessors()).isPositive();
    assertThat(before.getMemoryUsedBytes()).isBetween(1L, before.getMemoryBytes());
    await()
        .atMost(Duration.ofMinutes(1))
        .pollInterval(Duration.ofMillis(1))
        .until(() -> reader.read().getProcessorMillis() >= before.getProcessorMillis() + 50);
  }

  private void writeControlGroups() throws IOException {
    write("proc/self/cgroup", "0::/box.slice/node.service\n");
    String groups = "sys/fs/cgroup/";
    write(groups + "cgroup.controllers", "cpu memory\n");
    write(groups + "box.slice/cpu.max", "50000 100000\n");
    write(groups + "box.slice/cpu.stat", "usage_usec 7000000\nuser_usec 1\n");
    write(groups + "box.slice/memory.max", "max\n");
    write(groups + "box.slice/node.service/cpu.max", "150000 100000\n");
    write(groups + "box.slice/node.service/memory.max", GIGABYTE + "\n");
    write(groups + "box.slice/node.service/memory.current", "9000\n");
    write(groups + "box.slice/node.service/memory.stat", "file 5000\ninactive_file 4000\n");
  }

  private void writeSensors() throws IOException {
    write("sys/class/hwmon/hwmon0/temp1_input", "62000\n");
    write("sys/class/hwmon/hwmon0/temp1_crit", "100000\n");
    write("sys/class/hwmon/hwmon1/temp1_input", "55850\n");
    write("sys/class/hwmon/hwmon1/temp1_crit", "84850\n");
    write("sys/class/hwmon/hwmon1/temp2_input", "-127000\n");
    write("sys/class/thermal/thermal_zone0/temp", "40000\n");
    write("sys/class/thermal/thermal_zone0/trip_point_0_type", "passive\n");
    write("sys/class/thermal/thermal_zone0/trip_point_0_temp", "50000\n");
    write("sys/class/thermal/thermal_zone0/trip_point_1_type", "critical\n");
    write("sys/class/thermal/thermal_zone0/trip_point_1_temp", "110000\n");
  }
}
