package io.rialto.node.directory;

import io.rialto.files.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The damage that a node knows of, however it was found. The file {@code DAMAGED} keeps it across
 * restarts, until a scrub finds none. Any thread.
 */
public final class DamageRecord {
  private static final Logger LOG = LoggerFactory.getLogger(DamageRecord.class);

  private final Path file;
  private final AtomicBoolean isSuspected = new AtomicBoolean();
  private volatile List<Finding> findings = List.of();

  public DamageRecord(Path dataDirectory) throws IOException {
    file = DataFile.DAMAGED.in(dataDirectory);
    if (Files.exists(file)) {
      findings =
          new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
              .lines()
              .map(DamageRecord::parse)
              .toList();
      isSuspected.set(true);
    }
  }

  private static Finding parse(String line) {
    return Arrays.stream(Finding.Part.values())
        .filter(part -> line.startsWith(part + " "))
        .map(part -> new Finding(part, line.substring(part.name().length() + 1)))
        .findAny()
        .orElse(new Finding(Finding.Part.METADATA, line));
  }

  public List<Finding> findings() {
    return findings;
  }

  public boolean isEmpty() {
    return findings.isEmpty();
  }

  public boolean has(Finding.Part part) {
    return findings.stream().anyMatch(finding -> finding.part() == part);
  }

  /** The first finding and how many follow; empty if there is none. */
  public Optional<String> summary() {
    List<Finding> all = findings;
    String more = all.size() > 1 ? " (and " + (all.size() - 1) + " more)" : "";
    return all.stream().findFirst().map(first -> first.detail() + more);
  }

  /** Records damage that was met outside a scrub, once for each part, and asks for a scrub. */
  public synchronized void add(Finding finding) {
    if (!has(finding.part())) {
      replace(Stream.concat(Stream.of(finding), findings.stream()).toList());
      isSuspected.set(true);
    }
  }

  /** Asks for a scrub, after a failure that damage could explain. */
  public void suspect() {
    if (isEmpty()) {
      isSuspected.set(true);
    }
  }

  /** Whether a scrub was asked for since the last call. */
  public boolean takeSuspicion() {
    return isSuspected.getAndSet(false);
  }

  /** Takes the result of a whole scrub. A disk that refuses the record must not stop the node. */
  public synchronized void replace(List<Finding> now) {
    List<Finding> before = findings;
    findings = List.copyOf(now);
    now.stream()
        .filter(finding -> !before.contains(finding))
        .forEach(finding -> LOG.error("found damage: {}", finding.detail()));
    try {
      if (now.isEmpty()) {
        DurableFiles.delete(file);
      } else {
        DurableFiles.write(
            file,
            now.stream()
                .map(finding -> finding.part() + " " + finding.detail() + "\n")
                .collect(Collectors.joining()));
      }
    } catch (IOException e) {
      LOG.error("cannot update {}", file, e);
    }
  }
}
