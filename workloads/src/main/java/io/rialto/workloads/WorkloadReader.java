package io.rialto.workloads;

import io.rialto.client.cli.sheet.FileForm;
import io.rialto.client.cli.sheet.MalformedException;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.SequenceInputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;
import org.apache.commons.io.input.ReaderInputStream;

/**
 * Reads a workload file line by line, holding no more of it than a buffer. It may be packed with
 * gzip, in UTF-16, and have titles and a header. Not thread-safe.
 */
public final class WorkloadReader implements WorkloadSource {

  private static final int BUFFER_BYTES = 1 << 16;

  private InputStream in;
  private final byte[] buffer = new byte[BUFFER_BYTES];
  private int position;
  private int filled;
  private final byte[] line = new byte[WorkloadLimits.LINE_BYTES_MAX];
  private int lineLength;
  private boolean lineTooLong;
  private long place;
  private boolean begun;
  private boolean amountRead;
  private HeaderRow header;
  private final Preamble preamble = new Preamble();
  private byte lineEnd = '\n';

  private WorkloadReader(InputStream in) {
    this.in = in;
  }

  public static WorkloadReader open(Path file) throws IOException {
    return of(Files.newInputStream(file));
  }

  /** Reads from a stream, which is closed with the reader. */
  public static WorkloadReader of(InputStream in) {
    return new WorkloadReader(in);
  }

  @Override
  public WorkloadLine next() throws IOException {
    WorkloadLine next = preamble.poll();
    while (next == null && readLine()) {
      place++;
      Optional<WorkloadLine> parsed =
          lineTooLong
              ? Optional.of(tooLong())
              : WorkloadParser.parse(line, lineLength, place, header);
      if (parsed.isPresent()) {
        take(parsed.get());
      }
      next = preamble.poll();
    }
    if (next == null) {
      preamble.fileEnds();
      return preamble.poll();
    }
    return next;
  }

  private MalformedLine tooLong() {
    return WorkloadParser.malformed(
        place,
        place,
        new String(line, 0, lineLength, StandardCharsets.UTF_8),
        new MalformedException(
            "the line is longer than " + WorkloadLimits.LINE_BYTES_MAX + " bytes"));
  }

  /**
   * The lines up to the first amount tell how the file writes all of them.
   *
   * @throws IOException if that amount can be read in two ways: so can all others
   */
  private void take(WorkloadLine parsed) throws IOException {
    if (!(parsed instanceof MalformedLine malformed)) {
      amountRead |= ((WorkloadCommand) parsed).command().getAmountCents() != 0;
      preamble.add(parsed, "");
      return;
    }
    if (malformed.reason().endsWith(WrittenAmount.MAY_BE_ROUNDED)) {
      throw new IOException(malformed.toString());
    }
    if (malformed.ambiguous() && !amountRead) {
      throw new IOException("the first amount can be read in two ways: " + malformed);
    }
    String text = WorkloadParser.text(line, lineLength);
    boolean isSkipped = (!amountRead && isHeader(text)) || WorkloadParser.isComment(parsed, text);
    if (!isSkipped) {
      preamble.add(parsed, text);
    }
  }

  private boolean isHeader(String text) throws IOException {
    Optional<HeaderRow> named = HeaderRow.of(text);
    if (named.isEmpty()) {
      return text.toLowerCase(Locale.ROOT).startsWith("sep=");
    }
    header = named.get();
    Optional<String> fault = header.fault();
    if (fault.isPresent()) {
      throw new IOException("line " + place + ": " + fault.get() + ": rename or remove one");
    }
    preamble.headerFollows();
    return true;
  }

  @Override
  public void close() throws IOException {
    in.close();
  }

  /** Fills {@link #line}; false at the end of the file. */
  private boolean readLine() throws IOException {
    lineLength = 0;
    lineTooLong = false;
    boolean any = false;
    while (position < filled || fill()) {
      any = true;
      int end = endOfLine();
      keep(position, end);
      boolean complete = end < filled;
      position = complete ? end + 1 : end;
      if (complete) {
        return true;
      }
    }
    return any;
  }

  private int endOfLine() {
    byte sought = lineEnd;
    int at = position;
    while (at < filled && buffer[at] != sought) {
      at++;
    }
    return at;
  }

  private void keep(int from, int to) {
    int room = Math.min(to - from, line.length - lineLength);
    System.arraycopy(buffer, from, line, lineLength, room);
    lineLength += room;
    lineTooLong |= room < to - from;
  }

  private boolean fill() throws IOException {
    position = 0;
    try {
      if (begun) {
        filled = Math.max(0, in.read(buffer, 0, buffer.length));
      } else {
        begun = true;
        begin();
      }
    } catch (EOFException cut) {
      throw new IOException("the packed workload ends in the middle: it was cut short", cut);
    }
    return filled > 0;
  }

  /** Fills the buffer for the first time, with text: unpacked, and never in UTF-16. */
  private void begin() throws IOException {
    fillHead();
    if (FileForm.isGzip(buffer, filled)) {
      // With the parts that pigz and `cat a.gz b.gz` make.
      in =
          GzipCompressorInputStream.builder()
              .setInputStream(fromTheStart())
              .setDecompressConcatenated(true)
              .get();
      fillHead();
    }
    Optional<Charset> utf16 = FileForm.utf16(buffer, filled);
    if (utf16.isPresent()) {
      in =
          ReaderInputStream.builder()
              .setReader(new InputStreamReader(fromTheStart(), utf16.get()))
              .setCharset(StandardCharsets.UTF_8)
              .get();
      fillHead();
    }
    if (FileForm.isSpreadsheet(buffer, filled)) {
      throw new IOException(
          "the workload is a ZIP archive or a binary spreadsheet, not text:"
              + " unpack it, or save the sheet as CSV");
    }
    lineEnd = FileForm.lineEnd(buffer, filled);
  }

  /** What was read already, and then the rest. */
  private InputStream fromTheStart() {
    return new SequenceInputStream(new ByteArrayInputStream(Arrays.copyOf(buffer, filled)), in);
  }

  /** A pipe may hand over less at once than tells what it is. */
  private void fillHead() throws IOException {
    filled = 0;
    int read = 0;
    while (read >= 0 && filled < FileForm.HEAD_BYTES) {
      read = in.read(buffer, filled, buffer.length - filled);
      filled += Math.max(0, read);
    }
  }
}
