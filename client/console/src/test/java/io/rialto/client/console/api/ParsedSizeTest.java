package io.rialto.client.console.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.TypeRegistry;
import io.rialto.proto.testcalls.Tree;
import java.util.Collections;
import org.junit.jupiter.api.Test;

class ParsedSizeTest {
  private static long sizeOf(Message message) {
    return new ParsedSize(TypeRegistry.newBuilder().add(Tree.getDescriptor()).build())
        .of(message.getDescriptorForType(), message.toByteString());
  }

  @Test
  void manyEmptyMessagesCostMoreThanAsManyPlainBytes() {
    Tree empty = Tree.getDefaultInstance();
    Tree rows = Tree.newBuilder().addAllChildren(Collections.nCopies(5_000, empty)).build();
    Tree plain = Tree.newBuilder().setDigest(ByteString.copyFrom(new byte[10_000])).build();

    assertThat(sizeOf(plain)).isBetween(10_000L, 50_000L);
    assertThat(sizeOf(rows)).isGreaterThan(5_000L * 48);
    assertThat(sizeOf(Any.pack(rows))).isGreaterThan(sizeOf(rows));
  }
}
