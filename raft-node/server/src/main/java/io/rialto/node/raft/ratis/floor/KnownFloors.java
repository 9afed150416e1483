package io.rialto.node.raft.ratis.floor;

import com.google.protobuf.InvalidProtocolBufferException;
import io.rialto.node.directory.DataFile;
import io.rialto.proto.cluster.NodeFloor;
import io.rialto.proto.cluster.NodeFloors;
import io.rialto.ratis.KnownFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/**
 * The latest vote floor that each node has announced, as far as this node has heard. It is stored
 * as a checksum and a {@link NodeFloors} message, in the folder that a recovery does not copy.
 * Thread-safe.
 */
final class KnownFloors {
  /**
   * Nodes whose announced vote floor is remembered; the oldest is dropped. Every Raft request
   * carries them all.
   */
  public static final int KNOWN_FLOORS_MAX = 32;

  private static final Comparator<NodeFloor> NEWEST_FIRST =
      Comparator.comparing(KnownFloors::entry).reversed().thenComparing(KnownFloors::owner);

  private final KnownFile file;
  private final boolean wasDamaged;
  private List<NodeFloor> floors;
  private volatile ByteString encoded;

  KnownFloors(Path group) throws IOException {
    file = new KnownFile(DataFile.FLOORS.inGroup(group));
    byte[] stored =
        Files.exists(file.path())
            ? Files.readAllBytes(file.path())
            : withChecksum(ByteString.EMPTY);
    ByteString content =
        ByteString.copyFrom(stored).substring(Math.min(Integer.BYTES, stored.length));
    wasDamaged = !Arrays.equals(stored, withChecksum(content));
    floors = wasDamaged ? List.of() : decode(content);
    encoded = encode(floors);
  }

  /** A damaged file counts as empty, until another node's request restores it. */
  boolean wasDamaged() {
    return wasDamaged;
  }

  private static byte[] withChecksum(ByteString content) {
    CRC32C checksum = new CRC32C();
    checksum.update(content.asReadOnlyByteBuffer());
    return ByteBuffer.allocate(Integer.BYTES + content.size())
        .putInt((int) checksum.getValue())
        .put(content.asReadOnlyByteBuffer())
        .array();
  }

  private static ByteString encode(List<NodeFloor> floors) {
    return ByteString.copyFrom(NodeFloors.newBuilder().addAllFloors(floors).build().toByteArray());
  }

  static List<NodeFloor> decode(ByteString encoded) throws InvalidProtocolBufferException {
    return NodeFloors.parseFrom(encoded.toByteArray()).getFloorsList();
  }

  static TermIndex entry(NodeFloor floor) {
    return TermIndex.valueOf(floor.getTerm(), floor.getLogIndex());
  }

  /** With the address, because a second process with a member's id gets none of its entries. */
  private static String owner(NodeFloor floor) {
    return floor.getNodeId() + "=" + floor.getRaftEndpoint();
  }

  /** The same bytes on all nodes that know the same floors; empty if there are none. */
  ByteString encoded() {
    return encoded;
  }

  synchronized List<NodeFloor> all() {
    return floors;
  }

  KnownFile file() {
    return file;
  }

  /** Whether it is later than the known floor of that node. */
  synchronized boolean isNews(NodeFloor floor) {
    return floors.stream()
        .filter(known -> owner(known).equals(owner(floor)))
        .allMatch(known -> entry(known).compareTo(entry(floor)) < 0);
  }

  /** They are on the disk then. */
  synchronized void add(List<NodeFloor> more) throws IOException {
    Map<String, NodeFloor> latest = new LinkedHashMap<>();
    Stream.concat(floors.stream(), more.stream())
        .sorted(NEWEST_FIRST)
        .forEachOrdered(floor -> latest.putIfAbsent(owner(floor), floor));
    List<NodeFloor> next = latest.values().stream().limit(KNOWN_FLOORS_MAX).toList();
    if (!next.equals(floors)) {
      ByteString content = encode(next);
      file.write(withChecksum(content));
      floors = next;
      encoded = content;
    }
  }
}
