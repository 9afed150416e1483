package io.rialto.node.raft.backup;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

/**
 * How far the latest good backup of the cluster goes.
 *
 * @param logIndex of its last entry; 0 if there never was one
 * @param timeMillis when it was taken, in milliseconds since 1970
 * @param everyMillis how soon the next one was to follow; 0 if nobody said
 */
public record BackupMark(long logIndex, long timeMillis, long everyMillis) {
  static final BackupMark NONE = new BackupMark(0, 0, 0);

  static BackupMark read(Path file) throws IOException {
    if (!Files.exists(file)) {
      return NONE;
    }
    Properties properties = new Properties();
    try (Reader reader = Files.newBufferedReader(file)) {
      properties.load(reader);
    }
    return new BackupMark(
        number(properties, "logIndex"),
        number(properties, "timeMillis"),
        number(properties, "everyMillis"));
  }

  /** A damaged file is one of the disk's, and costs no more than the next backup. */
  private static long number(Properties properties, String name) {
    String text = properties.getProperty(name, "");
    return text.matches("[0-9]{1,18}") ? Long.parseLong(text) : 0;
  }

  BackupMark every(long millis) {
    return new BackupMark(logIndex, timeMillis, millis);
  }

  String text() {
    return "logIndex=" + logIndex + "\ntimeMillis=" + timeMillis + "\neveryMillis=" + everyMillis;
  }
}
