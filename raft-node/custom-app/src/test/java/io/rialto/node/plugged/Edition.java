package io.rialto.node.plugged;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.Message;
import io.rialto.machine.Context;
import io.rialto.machine.Rejection;
import io.rialto.machine.RowReader;
import io.rialto.machine.RowWriter;
import io.rialto.machine.Service;
import io.rialto.machine.ServiceV2;
import io.rialto.node.machine.chassis.Code;
import io.rialto.proto.shape.MachineCalls;
import io.rialto.proto.trading.Command;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.jar.JarFile;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Builds of the {@link Board}, as its author might make them one after the other. */
public abstract class Edition implements Service {
  public static final int JAR_BYTES_MAX = PluggedLimits.JAR_BYTES_MAX;

  private final Board board = new Board("Board", 1, List.of());

  /** The note "poison" halts it. */
  public static final class First extends Edition {
    @Override
    public Message execute(Message command, Context context, RowWriter rows) throws Rejection {
      if (command.equals(Board.note("poison"))) {
        throw new StackOverflowError();
      }
      return super.execute(command, context, rows);
    }
  }

  /** Takes the poison, but has a tighter rule too: it rejects notes that begin with "old". */
  public static final class Tighter extends Edition {
    @Override
    public Message execute(Message command, Context context, RowWriter rows) throws Rejection {
      if (command instanceof BoardProto.Note note && note.getText().startsWith("old")) {
        throw new Rejection("too old");
      }
      return super.execute(command, context, rows);
    }
  }

  /** Answers all that the first one answers in the same way. */
  public static final class Fixed extends Edition {}

  /** The same, with a raised version. */
  public static final class Second extends Edition {
    @Override
    public int version() {
      return 2;
    }
  }

  /** Declares the fields of a note under each other's numbers. */
  public static final class Renumbered extends Edition {
    @Override
    public ServiceDescriptor contract() {
      FileDescriptorProto.Builder file = BoardProto.getDescriptor().toProto().toBuilder();
      file.getMessageTypeBuilder(0).getFieldBuilder(0).setNumber(2);
      file.getMessageTypeBuilder(0).getFieldBuilder(1).setNumber(1);
      try {
        return FileDescriptor.buildFrom(file.build(), new FileDescriptor[0])
            .findServiceByName("Board");
      } catch (DescriptorValidationException e) {
        throw new AssertionError(e);
      }
    }
  }

  /** A jar that names this class, with so many bytes of a library in it. */
  public static Code jar(Class<? extends Edition> edition, int libraryBytes) {
    return jar(edition, libraryBytes, "");
  }

  /** The same with a manifest, unless that is empty. */
  public static Code jar(Class<? extends Edition> edition, int libraryBytes, String manifest) {
    byte[] library = new byte[libraryBytes];
    new Random(1).nextBytes(library);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      if (!manifest.isEmpty()) {
        put(zip, JarFile.MANIFEST_NAME, manifest.getBytes(StandardCharsets.UTF_8));
      }
      put(
          zip,
          "META-INF/services/"
              + (ServiceV2.class.isAssignableFrom(edition) ? ServiceV2.class : Service.class)
                  .getName(),
          edition.getName().getBytes(StandardCharsets.UTF_8));
      put(zip, "library", library);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new Code(bytes.toByteArray());
  }

  private static void put(ZipOutputStream zip, String name, byte[] content) throws IOException {
    ZipEntry file = new ZipEntry(name);
    file.setTime(0);
    zip.putNextEntry(file);
    zip.write(content);
  }

  /** The command that pins a note. */
  public static Command pin(String text) {
    return Command.newBuilder().setUser("alice").setCall(MachineCalls.of(Board.note(text))).build();
  }

  @Override
  public ServiceDescriptor contract() {
    return board.contract();
  }

  @Override
  public void upgrade(Context context, RowWriter rows) {
    board.upgrade(context, rows);
  }

  @Override
  public Message execute(Message command, Context context, RowWriter rows) throws Rejection {
    return board.execute(command, context, rows);
  }

  @Override
  public Message query(Message query, Context context, RowReader rows) {
    return board.query(query, context, rows);
  }
}
