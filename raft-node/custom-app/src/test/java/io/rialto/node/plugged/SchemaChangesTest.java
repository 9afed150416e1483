package io.rialto.node.plugged;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Label;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.MethodDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.TimestampProto;
import io.rialto.machine.Service;
import io.rialto.machine.plugin.Schema;
import io.rialto.node.machine.chassis.Code;
import io.rialto.proto.quotes.QuotesProto;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;

/** Each test edits shelf.proto, or board.proto, which it imports. */
class SchemaChangesTest {
  private final FileDescriptorProto.Builder board =
      BoardProto.getDescriptor().toProto().toBuilder();
  private final FileDescriptorProto.Builder shelf =
      ShelfProto.getDescriptor().toProto().toBuilder();
  private final DescriptorProto.Builder box = shelf.getMessageTypeBuilder(0);
  private final EnumDescriptorProto.Builder size = box.getEnumTypeBuilder(0);
  private final MethodDescriptorProto.Builder store =
      shelf.getServiceBuilder(0).getMethodBuilder(0);

  @Test
  void additionsAndReservedRemovalsAreSilent() {
    add("owner_id", 10);
    size.addValueBuilder().setName("HUGE").setNumber(2);
    size.removeValue(1).addReservedRangeBuilder().setStart(1).setEnd(1);
    box.removeField(5).addReservedRangeBuilder().setStart(6).setEnd(7);
    box.removeNestedType(0);
    box.getReservedRangeBuilder(0).setEnd(25);
    box.addReservedRangeBuilder().setStart(25).setEnd(40);
    box.getOneofDeclBuilder(0).setName("holder");
    shelf.addMessageTypeBuilder().setName("Clear");
    shelf.getServiceBuilder(0).addMethod(store.clone().setName("Empty").setInputType("Clear"));

    assertThat(changes()).isEmpty();
  }

  @Test
  void aFieldInTheMiddleRenumbersTheRest() {
    field("weight").setNumber(10);
    add("colour", 2);
    field("size").setNumber(11);

    assertThat(changes())
        .containsExactly(
            "shelf.Box.weight: number changed from 2 to 10, and 2 is now colour",
            "shelf.Box.size: number changed from 4 to 11");
  }

  @Test
  void aNumberIsNeitherFreedNorUsedAgain() {
    field("label").setName("title");
    box.removeField(1);
    box.clearReservedRange().addReservedRangeBuilder().setStart(20).setEnd(29);
    add("late", 29);
    size.clearReservedRange();

    assertThat(changes())
        .containsExactly(
            "shelf.Box.label: renamed or replaced: number 1 is now title",
            "shelf.Box.weight: removed without reserving number 2",
            "shelf.Box: the reservation of 20 to 29 is taken by late",
            "shelf.Box.Size: the reservation of 5 is gone");
  }

  @Test
  void typesAndCardinalitiesCount() {
    field("label").setLabel(Label.LABEL_REPEATED).setJsonName("a\033b");
    field("weight").setType(FieldDescriptorProto.Type.TYPE_SINT64);
    field("inside").setTypeName(".shelf.Row");
    box.getNestedTypeBuilder(1).getFieldBuilder(1).setType(FieldDescriptorProto.Type.TYPE_STRING);
    field("revision").clearProto3Optional().clearOneofIndex();
    box.removeOneofDecl(1);

    assertThat(changes())
        .containsExactly(
            "shelf.Box.label: JSON name changed from \"label\" to \"a\\033b\"",
            "shelf.Box.label: type changed from string to repeated string",
            "shelf.Box.weight: type changed from uint64 to sint64",
            "shelf.Box.inside: type changed from repeated shelf.Box to repeated shelf.Row",
            "shelf.Box.counts: type changed from map<string, int32> to map<string, string>",
            "shelf.Box.revision: type changed from optional int64 to int64");
  }

  @Test
  void aFieldStaysInItsOneof() {
    field("lid").setOneofIndex(0);
    field("team").clearOneofIndex();

    assertThat(changes())
        .containsExactly(
            "shelf.Box.lid: moved from no oneof to oneof owner",
            "shelf.Box.team: moved from oneof owner to no oneof");
  }

  @Test
  void enumValuesKeepTheirNumbers() {
    size.getValueBuilder(1).setNumber(2);
    assertThat(changes()).containsExactly("shelf.Box.Size.LARGE: number changed from 1 to 2");

    size.removeValue(1);
    assertThat(changes())
        .containsExactly("shelf.Box.Size.LARGE: removed without reserving number 1");
  }

  @Test
  void nestedImportedAndUnreferencedMessagesAreCompared() {
    box.getNestedTypeBuilder(0).getFieldBuilder(0).setNumber(2);
    board.getMessageTypeBuilder(0).getFieldBuilder(1).setNumber(3);
    shelf.getMessageTypeBuilder(1).getFieldBuilder(0).setNumber(4);

    assertThat(changes())
        .containsExactly(
            "board.Note.until_millis: number changed from 2 to 3",
            "shelf.Box.Lid.turns: number changed from 1 to 2",
            "shelf.Row.stored: number changed from 1 to 4");
  }

  @Test
  void methodsKeepTheirTypesAndKind() {
    var service = shelf.getServiceBuilder(0);
    store.setInputType("Row").setOutputType("Box").setOptions(service.getMethod(1).getOptions());
    service.removeMethod(1);

    assertThat(changes())
        .containsExactly(
            "shelf.Shelf.Store: request changed from shelf.Box to shelf.Row",
            "shelf.Shelf.Store: reply changed from board.Notes to shelf.Box",
            "shelf.Shelf.Store: kind changed from command to query",
            "shelf.Shelf.Find: method removed");
  }

  @Test
  void proto2HasDefaultsAndRequiredFields() {
    board.setSyntax("proto2");
    Schema before = edited();
    var note = board.getMessageTypeBuilder(0);
    note.getFieldBuilder(1).setDefaultValue("7");
    note.addField(
        note.getField(0).toBuilder().setName("by").setNumber(3).setLabel(Label.LABEL_REQUIRED));

    assertThat(SchemaChanges.between(before, edited()))
        .containsExactly(
            "board.Note.until_millis: default changed from 0 to 7",
            "board.Note.by: required field added");
  }

  @Test
  void theListIsBounded() {
    Schema without = edited();
    for (int number = 100; number < 203; number++) {
      add("f" + number, number);
    }

    assertThat(SchemaChanges.between(edited(), without)).hasSize(101).endsWith("and 3 more");
  }

  private static Code jarWith(Class<?>... generated) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      zip.putNextEntry(new ZipEntry("META-INF/services/" + Service.class.getName()));
      zip.write(Edition.Fixed.class.getName().getBytes(StandardCharsets.UTF_8));
      zip.putNextEntry(new ZipEntry("Broken.class"));
      zip.write("internalBuildGeneratedFileFrom".getBytes(StandardCharsets.UTF_8));
      for (Class<?> own :
          Stream.concat(Stream.of(Edition.class, Edition.Fixed.class), Stream.of(generated))
              .toList()) {
        String file = own.getName().replace('.', '/') + ".class";
        zip.putNextEntry(new ZipEntry(file));
        try (InputStream code = own.getResourceAsStream("/" + file)) {
          code.transferTo(zip);
        }
      }
    }
    return new Code(bytes.toByteArray());
  }

  @Test
  void aFileOfProtocBefore437IsFoundInTheJar() throws IOException {
    assertThat(SchemaChanges.between(jarWith(QuotesProto.class), jarWith()))
        .anyMatch(change -> change.startsWith("rialto.quotes.v1."));
  }

  @Test
  void aFileThatTheServiceDoesNotImportIsFoundInTheJar() throws IOException {
    Code with = jarWith(ShelfProto.class.getNestMembers());
    Code without = Edition.jar(Edition.Fixed.class, 0);

    assertThat(SchemaChanges.between(without, with)).isEmpty();
    assertThat(SchemaChanges.between(with, without))
        .containsExactly(
            "shelf.Box: message removed or renamed; rows may still hold it",
            "shelf.Row: message removed or renamed; rows may still hold it");
  }

  private FieldDescriptorProto.Builder field(String name) {
    return box.getFieldBuilderList().stream()
        .filter(field -> field.getName().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private void add(String name, int number) {
    box.addFieldBuilder()
        .setName(name)
        .setNumber(number)
        .setType(FieldDescriptorProto.Type.TYPE_STRING);
  }

  private List<String> changes() {
    Schema before = new Schema(ShelfProto.getDescriptor().getServices().get(0), List.of());
    return SchemaChanges.between(before, edited());
  }

  private Schema edited() {
    try {
      FileDescriptor[] imports = {
        FileDescriptor.buildFrom(board.build(), new FileDescriptor[0]),
        TimestampProto.getDescriptor()
      };
      return new Schema(
          FileDescriptor.buildFrom(shelf.build(), imports).getServices().get(0), List.of());
    } catch (DescriptorValidationException e) {
      throw new AssertionError(e);
    }
  }
}
