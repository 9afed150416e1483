package io.rialto.node.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.rialto.chaos.fuzz.FuzzTarget;
import io.rialto.proto.cluster.BackupCheckpoint;
import io.rialto.proto.cluster.BackupContents;
import io.rialto.proto.cluster.BackupFile;
import io.rialto.proto.cluster.BackupRange;
import io.rialto.proto.cluster.BackupRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * A backup's record. An accepted one survives being written and read, names no file outside its
 * directory, and lets the folder be checked. Released records have no checksum, so the fuzzer gets
 * past that check by leaving it out.
 */
public final class BackupRecordTarget implements FuzzTarget {
  private static final ByteString HASH = ByteString.copyFromUtf8("0123456789abcdef".repeat(2));
  private static final BackupRecord SEED =
      BackupRecord.newBuilder()
          .setFormat(RecordFile.FORMAT)
          .setTakenMillis(3)
          .setContents(
              BackupContents.newBuilder()
                  .setClusterId("c")
                  .addMembers("n1")
                  .setCheckpoint(
                      BackupCheckpoint.newBuilder()
                          .setLogIndex(5)
                          .setLogTimeMillis(1)
                          .addFiles(BackupFile.newBuilder().setName("CURRENT").setSha256(HASH)))
                  .setFirstLogIndex(6)
                  .setLastLogIndex(9)
                  .setLogTimeMillis(2)
                  .setHash(HASH))
          .addLostFiles("log/log_1-2")
          .addLostLog(BackupRange.newBuilder().setFirstLogIndex(1).setLastLogIndex(2))
          .build();

  /**
   * It warns of each unknown field. Held here, since a logger that is collected loses its level.
   */
  private static final Logger PROTOBUF_LOG = Logger.getLogger("com.google.protobuf");

  private final BackupFolder folder;
  private final Path file;

  public BackupRecordTarget(Path directory) throws IOException {
    PROTOBUF_LOG.setLevel(Level.SEVERE);
    folder = new BackupFolder(directory);
    file = folder.place(SEED, BackupFolder.RECORD);
    Files.createDirectories(folder.recordDirectory());
  }

  @Override
  public List<byte[]> seeds() {
    String text = new String(RecordFile.bytes(SEED), UTF_8);
    String released = text.substring(text.indexOf('\n') + 1);
    return List.of(
        text.getBytes(UTF_8),
        released.getBytes(UTF_8),
        (released + "later { list: [1, -2.5] }\n").getBytes(UTF_8),
        released.replace(": 2\n", ": 0x7ffffffffffffff0\n").getBytes(UTF_8));
  }

  @Override
  public boolean accepts(byte[] input) throws IOException {
    BackupRecord record;
    try {
      record = read(input);
    } catch (RecordFile.DamagedException refused) {
      return false;
    } catch (IOException newer) {
      assertTrue(newer.getMessage().contains(" has format "), newer::toString);
      return false;
    }
    assertEquals(record, read(RecordFile.bytes(record)));
    for (BackupFile named : record.getContents().getCheckpoint().getFilesList()) {
      assertEquals(folder.files(), folder.files().resolve(named.getName()).normalize().getParent());
    }
    Inventory inventory = Inventory.of(folder, new FileChecks());
    Damage damage = Damage.in(inventory).sinceLastBackup(inventory);
    assertEquals(damage.isEmpty(), damage.sentences().isEmpty());
    assertEquals(
        inventory.describe(inventory.span()).equals("nothing"), inventory.span().isEmpty());
    return true;
  }

  /** Protobuf's text parser makes kilobytes of garbage for each unknown field that it skips. */
  @Override
  public long allocatedBytesMax(int inputBytes) {
    return FuzzTarget.super.allocatedBytesMax(8 * inputBytes);
  }

  private BackupRecord read(byte[] bytes) throws IOException {
    // Some file systems flush a file that is truncated and written again.
    Files.deleteIfExists(file);
    return RecordFile.read(Files.write(file, bytes));
  }
}
