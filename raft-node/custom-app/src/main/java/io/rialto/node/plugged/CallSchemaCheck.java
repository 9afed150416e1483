package io.rialto.node.plugged;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import io.rialto.machine.plugin.Contract;
import io.rialto.proto.shape.SchemaFingerprint;
import io.rialto.proto.shape.SchemaFingerprint.Item;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Compares the {@link SchemaFingerprint} of a call with one jar's schema. A field that only one of
 * them has is no conflict, so a client may be older or newer than the jar. Immutable.
 */
public final class CallSchemaCheck {
  private final Set<Long> items = new HashSet<>();
  private final Map<Integer, String> namesByPlace = new HashMap<>();
  private final Map<Integer, String> namesByMeaning = new HashMap<>();

  CallSchemaCheck(Contract contract) {
    for (Contract.Method method : contract.methods()) {
      Descriptor request = method.request().getDescriptorForType();
      Optional<Descriptor> reply = Optional.of(method.reply().getDescriptorForType());
      SchemaFingerprint.items(request, reply).forEach(this::add);
      add(SchemaFingerprint.sum(request, reply));
      add(SchemaFingerprint.sum(request, Optional.empty()));
    }
  }

  private void add(Item item) {
    items.add(pair(item.place(), item.meaning()));
    namesByPlace.put(item.place(), item.name());
    namesByMeaning.put(item.meaning(), item.name());
  }

  private static long pair(int place, int meaning) {
    return ((long) place << Integer.SIZE) | Integer.toUnsignedLong(meaning);
  }

  /** What the caller and the jar would read differently; empty if nothing. */
  public Optional<String> conflict(ByteString fingerprint) {
    ByteBuffer bytes = fingerprint.asReadOnlyByteBuffer();
    while (bytes.remaining() >= Long.BYTES) {
      int place = bytes.getInt();
      int meaning = bytes.getInt();
      if (!items.contains(pair(place, meaning))) {
        String name = namesByMeaning.getOrDefault(meaning, namesByPlace.get(place));
        if (name != null) {
          return Optional.of(name);
        }
      }
    }
    return Optional.empty();
  }
}
