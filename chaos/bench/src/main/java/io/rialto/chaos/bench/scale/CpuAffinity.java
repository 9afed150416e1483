package io.rialto.chaos.bench.scale;

import io.rialto.chaos.bench.BenchException;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Keeps the gateways off the cores of the load generator and the nodes, as separate hosts would. On
 * shared cores, a gateway spends more of its quota on context switches the busier those get.
 *
 * @param gateways the numbers of their cores; empty if all cores are shared
 * @param others of everything else
 */
record CpuAffinity(String taskset, List<Integer> gateways, List<Integer> others) {
  /** taskset fails if one of the threads ends while it goes through them. */
  private static final int ATTEMPTS = 5;

  /** The gateways get half of the cores, or more if their quotas need that. */
  static CpuAffinity divide(List<Integer> cores, ScalePlan plan) throws BenchException {
    if (plan.sharesCores()) {
      return new CpuAffinity("", List.of(), List.of());
    }
    int needed = (int) Math.ceil(plan.quotaCores() * plan.gatewaysMax());
    int others = cores.size() - Math.max(needed, cores.size() / 2);
    if (others < 1) {
      throw new BenchException(
          "the gateways need "
              + needed
              + " of "
              + cores.size()
              + " cores, which leaves none for the rest: use --share-cores"
              + (cores.size() > 1 ? ", or lower --quota or --gateways" : ""));
    }
    return new CpuAffinity(
        Processes.find("taskset", "util-linux"),
        cores.subList(others, cores.size()),
        cores.subList(0, others));
  }

  /** The cores that a process may run on. */
  static List<Integer> coresOf(ProcessHandle process) throws IOException {
    String hex =
        Files.readString(Path.of("/proc/" + process.pid() + "/status"))
            .replaceFirst("(?s).*\nCpus_allowed:\\s*(\\S+).*", "$1");
    BigInteger mask = new BigInteger(hex.replace(",", ""), 16);
    // The mask may go on with cores that could be plugged in.
    return IntStream.range(0, mask.bitLength())
        .filter(mask::testBit)
        .limit(Runtime.getRuntime().availableProcessors())
        .boxed()
        .toList();
  }

  void pinGateway(ProcessHandle process) throws IOException, InterruptedException {
    pin(process, gateways);
  }

  void pinOther(ProcessHandle process) throws IOException, InterruptedException {
    pin(process, others);
  }

  private void pin(ProcessHandle process, List<Integer> cores)
      throws IOException, InterruptedException {
    if (cores.isEmpty()) {
      return;
    }
    String list = cores.stream().map(String::valueOf).collect(Collectors.joining(","));
    String error = "";
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      Process call =
          new ProcessBuilder(taskset, "-apc", list, Long.toString(process.pid()))
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start();
      error = new String(call.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
      if (call.waitFor() == 0 || !process.isAlive()) {
        return;
      }
    }
    throw new BenchException(error.strip() + "; --share-cores runs without CPU affinity");
  }
}
