package io.rialto.node.plugged;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import io.rialto.machine.plugin.Contract;
import io.rialto.machine.plugin.ContractFiles;
import io.rialto.proto.shape.SchemaFingerprint;
import io.rialto.proto.shape.ShapeLimits;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;

/** A caller and a jar each have a version of board.proto, whose first message is a request. */
class CallSchemaCheckTest {
  private static final Contract BOARD = edited(file -> {});

  @Test
  void aCallerMayBeOlderOrNewerThanTheJar() {
    Contract newer = edited(file -> add(file.getMessageTypeBuilder(0), 3));

    assertThat(List.of(conflict(BOARD, BOARD), conflict(newer, BOARD), conflict(BOARD, newer)))
        .containsOnly(Optional.empty());
  }

  @Test
  void anotherNumberNameOrTypeIsAConflictInBothDirections() {
    List<Consumer<FieldDescriptorProto.Builder>> edits =
        List.of(
            field -> field.setNumber(9),
            field -> field.setName("title"),
            field -> field.setType(FieldDescriptorProto.Type.TYPE_BYTES),
            field -> field.setLabel(FieldDescriptorProto.Label.LABEL_REPEATED));
    for (Consumer<FieldDescriptorProto.Builder> edit : edits) {
      Contract other =
          edited(file -> edit.accept(file.getMessageTypeBuilder(0).getFieldBuilder(0)));

      assertThat(conflict(other, BOARD)).contains("board.Note.text");
      assertThat(conflict(BOARD, other)).isPresent();
    }
  }

  @Test
  void theReplyCountsToo() {
    Contract renumbered =
        edited(file -> file.getMessageTypeBuilder(1).getFieldBuilder(0).setNumber(2));
    Contract retyped =
        edited(
            file -> file.getServiceBuilder(0).getMethodBuilder(0).setOutputType(".board.Sponge"));

    assertThat(conflict(renumbered, BOARD)).contains("board.Notes.texts");
    assertThat(conflict(retyped, BOARD)).contains("the reply to board.Note");
  }

  @Test
  void aSchemaOverTheLimitMustBeTheSame() {
    Consumer<FileDescriptorProto.Builder> grow =
        file -> {
          for (int number = 3; number <= ShapeLimits.FINGERPRINT_ITEMS_MAX; number++) {
            add(file.getMessageTypeBuilder(0), number);
          }
        };
    Contract swapped =
        edited(
            grow.andThen(
                file -> {
                  file.getMessageTypeBuilder(0).getFieldBuilder(2).setNumber(4);
                  file.getMessageTypeBuilder(0).getFieldBuilder(3).setNumber(3);
                }));

    assertThat(fingerprint(edited(grow))).hasSize(Long.BYTES);
    assertThat(conflict(edited(grow), edited(grow))).isEmpty();
    assertThat(conflict(swapped, edited(grow))).isPresent();
  }

  @Test
  void randomBytesAreMalformedOrFieldsThatTheJarLacks() {
    Random random = new Random(1);
    CallSchemaCheck check = new CallSchemaCheck(BOARD);
    for (int size = 0; size < 9_000; size += 1 + random.nextInt(20)) {
      byte[] bytes = new byte[size];
      random.nextBytes(bytes);

      assertThat(SchemaFingerprint.check(ByteString.copyFrom(bytes)).isEmpty())
          .isEqualTo(size % 8 == 0 && size <= 8_192);
      assertThat(check.conflict(ByteString.copyFrom(bytes))).isEmpty();
    }
  }

  /** The Python client's test_machine_calls.py has the same figure. */
  @Test
  void theFormatIsFixed() {
    Descriptor box = ShelfProto.getDescriptor().findMessageTypeByName("Box");
    CRC32 crc = new CRC32();
    crc.update(
        SchemaFingerprint.of(box, Optional.of(BoardProto.Notes.getDescriptor())).toByteArray());

    assertThat(crc.getValue()).isEqualTo(4035095632L);
  }

  private static void add(DescriptorProto.Builder type, int number) {
    type.addFieldBuilder()
        .setName("field" + number)
        .setNumber(number)
        .setType(FieldDescriptorProto.Type.TYPE_INT64);
  }

  private static Contract edited(Consumer<FileDescriptorProto.Builder> edit) {
    FileDescriptorProto.Builder file = BoardProto.getDescriptor().toProto().toBuilder();
    edit.accept(file);
    return ContractFiles.parse("board", List.of(file.build().toByteString()), false);
  }

  private static ByteString fingerprint(Contract caller) {
    Contract.Method pin = caller.methods().getFirst();
    return SchemaFingerprint.of(
        pin.request().getDescriptorForType(), Optional.of(pin.reply().getDescriptorForType()));
  }

  private static Optional<String> conflict(Contract caller, Contract jar) {
    return new CallSchemaCheck(jar).conflict(fingerprint(caller));
  }
}
