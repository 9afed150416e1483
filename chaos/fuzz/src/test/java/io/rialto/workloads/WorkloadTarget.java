package io.rialto.workloads;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rialto.chaos.fuzz.FuzzTarget;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPOutputStream;

/** A workload file. Its commands survive being written and read, and its errors are printable. */
public final class WorkloadTarget implements FuzzTarget {
  private static final String SPREADSHEET =
      """
      Orders of May
      sep=;
      User;Command;Note;Amount (USD);Stock;File
      alice;add;"a ""b"" c";"$1 234,50";;
      alice;BUY;;1.234,56;abc;
      # a comment
      bob;SET_BUY_TRIGGER;;1,2345E+2;S;
      ;DUMPLOG;;;;./log.xml
      """;
  private static final String QUOTED =
      """
      \uFEFFcommand,user,symbol,amount,note\r
      "[1] ADD",alice,,"1,234.50",\r
      [2] SELL,"b""ob",ABC,12.5,x\r
      """;

  @Override
  public List<byte[]> seeds() throws IOException {
    ByteArrayOutputStream generated = new ByteArrayOutputStream();
    new WorkloadWriter(generated)
        .writeAll(new WorkloadGenerator(new GeneratorOptions(2, 12, 1, 2)));
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(packed)) {
      generated.writeTo(out);
    }
    return List.of(
        generated.toByteArray(),
        packed.toByteArray(),
        SPREADSHEET.getBytes(UTF_8),
        QUOTED.getBytes(UTF_8),
        "\"ADD,alice,5\"\rQUOTE\talice\tS\r".getBytes(UTF_16));
  }

  @Override
  public boolean accepts(byte[] input) throws IOException {
    List<WorkloadLine> lines;
    try {
      lines = read(input);
    } catch (IOException refused) {
      return false;
    }
    List<WorkloadCommand> commands = new ArrayList<>();
    for (WorkloadLine line : lines) {
      if (line instanceof WorkloadCommand command) {
        commands.add(new WorkloadCommand(commands.size() + 1L, line.number(), command.command()));
      } else {
        assertTrue(line.toString().chars().noneMatch(Character::isISOControl), line::toString);
      }
    }
    assertEquals(commands, read(write(commands)));
    return commands.size() == lines.size();
  }

  /** The reader makes garbage for each line of what may be a packed file: the heap is its limit. */
  @Override
  public long allocatedBytesMax(int inputBytes) {
    return Long.MAX_VALUE;
  }

  private static List<WorkloadLine> read(byte[] file) throws IOException {
    List<WorkloadLine> lines = new ArrayList<>();
    try (WorkloadReader reader = WorkloadReader.of(new ByteArrayInputStream(file))) {
      for (WorkloadLine line = reader.next(); line != null; line = reader.next()) {
        lines.add(line);
      }
    }
    return lines;
  }

  private static byte[] write(List<WorkloadCommand> commands) throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    WorkloadWriter writer = new WorkloadWriter(file);
    for (WorkloadCommand command : commands) {
      writer.write(command);
    }
    writer.flush();
    return file.toByteArray();
  }
}
