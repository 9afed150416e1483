package io.rialto.node.uptime;

import io.rialto.node.store.Directories;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** What processes and their files take at one moment, as named figures. Needs Linux. */
final class Footprint {
  private final SortedMap<String, Long> figures = new TreeMap<>();

  void put(String name, long value) {
    figures.put(name, value);
  }

  long get(String name) {
    return figures.getOrDefault(name, 0L);
  }

  Set<String> names() {
    return figures.keySet();
  }

  void addProcess(String name, ProcessHandle process) throws IOException {
    Path proc = Path.of("/proc", Long.toString(process.pid()));
    for (Path descriptor : Directories.inside(proc.resolve("fd"))) {
      // RocksDB keeps live SSTs open, up to a limit. A deleted file's target has a suffix.
      boolean isTable = target(descriptor).endsWith(".sst");
      figures.merge(name + (isTable ? " open SSTs" : " descriptors"), 1L, Long::sum);
    }
    put(name + " threads", Directories.inside(proc.resolve("task")).size());
    for (String line : Files.readAllLines(proc.resolve("status"))) {
      if (line.startsWith("VmRSS:")) {
        put(name + " RSS bytes", bytes(line));
      } else if (line.startsWith("VmSize:")) {
        put(name + " address space bytes", bytes(line));
      }
    }
  }

  private static long bytes(String kilobytes) {
    return Long.parseLong(kilobytes.replaceAll("\\D", "")) << 10;
  }

  private static String target(Path descriptor) throws IOException {
    try {
      return Files.readSymbolicLink(descriptor).toString();
    } catch (NoSuchFileException closed) {
      return "";
    }
  }

  /** Counts a node's files by kind. A file with several hard links counts once. */
  void addFiles(Path data) throws IOException {
    Set<Object> seen = new HashSet<>();
    Files.walkFileTree(
        data,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if (seen.add(attributes.fileKey())) {
              String kind = kind(data.relativize(file));
              figures.merge(kind + " files", 1L, Long::sum);
              figures.merge(kind + " bytes", attributes.size(), Long::sum);
            }
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException failure)
              throws IOException {
            if (failure instanceof NoSuchFileException) {
              return FileVisitResult.CONTINUE;
            }
            throw failure;
          }
        });
  }

  private static String kind(Path file) {
    String name = file.getFileName().toString();
    if (name.startsWith("MANIFEST-")) {
      return file.startsWith("live") ? "live MANIFEST" : "copied MANIFEST";
    }
    return Map.of(
            "\\d+\\.sst", "SST", "log_.*", "Raft log", "LOG.*", "LOG", "OPTIONS-.*", "OPTIONS")
        .entrySet()
        .stream()
        .filter(kind -> name.matches(kind.getKey()))
        .map(Map.Entry::getValue)
        .findAny()
        .orElse("other");
  }
}
