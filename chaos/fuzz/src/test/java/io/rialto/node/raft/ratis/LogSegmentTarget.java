package io.rialto.node.raft.ratis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import com.google.common.primitives.Bytes;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import io.rialto.chaos.fuzz.FuzzTarget;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.raft.LogDamagedException;
import io.rialto.node.raft.apply.EntryDecoder;
import io.rialto.node.trading.HostedTrading;
import io.rialto.proto.log.LogEntry;
import io.rialto.proto.log.LoggedOperation;
import io.rialto.proto.log.LoggedQuote;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.CommandKind;
import io.rialto.proto.trading.SessionCommand;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Assertions;

/**
 * A segment of the Raft log: its file name, a line feed, and its bytes. Each is read as it is and
 * with its checksums recomputed. The check at a node's start and the offline reader agree on it,
 * and a piece cut from it holds the same entries.
 */
public final class LogSegmentTarget implements FuzzTarget {
  private static final Pattern NAME = Pattern.compile("log_[0-9a-z_.-]{1,60}");

  private final Path directory;

  public LogSegmentTarget(Path directory) {
    this.directory = directory;
  }

  @Override
  public List<byte[]> seeds() throws IOException {
    Path file = directory.resolve("seed");
    try (SegmentedRaftLogOutputStream out =
        new SegmentedRaftLogOutputStream(
            file.toFile(), false, 1_024, 0, ByteBuffer.allocate(512))) {
      RaftPeerProto.Builder peer = RaftPeerProto.newBuilder().setId(ByteString.copyFromUtf8("n1"));
      out.write(
          entry(0)
              .setConfigurationEntry(RaftConfigurationProto.newBuilder().addPeers(peer))
              .build());
      out.write(
          entry(1)
              .setStateMachineLogEntry(
                  StateMachineLogEntryProto.newBuilder()
                      .setLogData(ByteString.copyFrom(purchase().toByteArray())))
              .build());
    }
    byte[] segment = Files.readAllBytes(file);
    Files.delete(file);
    return List.of(
        Bytes.concat("log_0-1\n".getBytes(ISO_8859_1), segment),
        Bytes.concat("log_inprogress_0\n".getBytes(ISO_8859_1), segment, new byte[8]));
  }

  private static LogEntryProto.Builder entry(long index) {
    return LogEntryProto.newBuilder().setTerm(1).setIndex(index);
  }

  private static LogEntry purchase() {
    Command.Builder buy =
        Command.newBuilder().setKind(CommandKind.BUY).setUser("u").setSymbol("S").setAmountCents(9);
    return LogEntry.newBuilder()
        .setFormatVersion(1)
        .setStampMillis(1)
        .addQuotes(LoggedQuote.newBuilder().setSymbol("S").setPriceCents(3))
        .addOperations(
            LoggedOperation.newBuilder()
                .setSessionCommand(SessionCommand.newBuilder().setSession(1).setCommand(buy)))
        .build();
  }

  @Override
  public boolean accepts(byte[] input) throws IOException {
    int lineEnd = Bytes.indexOf(input, (byte) '\n');
    String name = new String(input, 0, Math.max(0, lineEnd), ISO_8859_1);
    if (!NAME.matcher(name).matches()) {
      return false;
    }
    byte[] bytes = Arrays.copyOfRange(input, lineEnd + 1, input.length);
    byte[] sealed = withChecksums(bytes);
    if (!Arrays.equals(bytes, sealed)) {
      accepts(name, sealed);
    }
    return accepts(name, bytes);
  }

  private boolean accepts(String name, byte[] bytes) throws IOException {
    Path file = Files.write(directory.resolve(name), bytes);
    try {
      StoredLog log = StoredLog.in(List.of(directory), Long.MAX_VALUE);
      for (LogSegment segment : LogSegment.in(directory)) {
        checkCut(bytes, segment.start());
      }
      List<StoredLog.Stored> entries = new ArrayList<>();
      log.forEach(0, log.lastIndex(), entries::add);
      boolean isDecoded = entries.stream().allMatch(LogSegmentTarget::decodes);
      boolean starts = passesTheCheckAtStart();
      assertEquals(starts, log.damage().isEmpty());
      return starts && isDecoded && !entries.isEmpty();
    } finally {
      Files.delete(file);
    }
  }

  private boolean passesTheCheckAtStart() throws IOException {
    try {
      LogScan.check(directory);
      return true;
    } catch (LogDamagedException refused) {
      return false;
    }
  }

  private static void checkCut(byte[] bytes, long start) throws IOException {
    List<LogEntryProto> entries = entries(bytes, start);
    LogPiece piece = LogPiece.cut(bytes, start, start, Long.MAX_VALUE);
    if (entries.isEmpty()) {
      assertNull(piece);
    } else {
      assertEquals(entries, entries(piece.bytes().toByteArray(), piece.start()));
    }
  }

  private static List<LogEntryProto> entries(byte[] bytes, long start) throws IOException {
    List<LogEntryProto> entries = new ArrayList<>();
    SegmentScan.read(bytes, start, (entry, begin, end) -> entries.add(entry));
    return entries;
  }

  private static boolean decodes(StoredLog.Stored stored) {
    if (stored.content() == null) {
      return true;
    }
    try {
      LogEntry logged = LogEntry.parseFrom(stored.content());
      Entry entry =
          new EntryDecoder(HostedTrading.forThisHeap())
              .decode(stored.index(), stored.term(), logged);
      // Operations are decoded when they are asked for.
      entry.operations().forEach(Assertions::assertNotNull);
      return true;
    } catch (InvalidProtocolBufferException | IllegalStateException refused) {
      return false;
    }
  }

  /** A copy in which each frame has the right checksum, as far as the frames' lengths lead. */
  private static byte[] withChecksums(byte[] bytes) throws IOException {
    ByteBuffer sealed = ByteBuffer.wrap(bytes.clone());
    int begin = SegmentScan.HEADER.length;
    while (begin < bytes.length && bytes[begin] != 0) {
      CodedInputStream frame = CodedInputStream.newInstance(bytes, begin, bytes.length - begin);
      try {
        frame.skipRawBytes(frame.readRawVarint32());
        frame.skipRawBytes(Integer.BYTES);
      } catch (InvalidProtocolBufferException torn) {
        break;
      }
      int checkedBytes = frame.getTotalBytesRead() - Integer.BYTES;
      CRC32C checksum = new CRC32C();
      checksum.update(bytes, begin, checkedBytes);
      sealed.putInt(begin + checkedBytes, (int) checksum.getValue());
      begin += frame.getTotalBytesRead();
    }
    return sealed.array();
  }
}
