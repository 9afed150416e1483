package io.rialto.client.cli;

import io.rialto.files.DurableFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.UUID;

/**
 * What a user has named to be written. Every verb that writes a file for a user does it here.
 *
 * <p>A plain file appears, or changes, when {@link #complete} is called, and all at once; without
 * that call it stays as it was. Its mode, its owner and the links that lead to it stay in any case.
 * All else that can stand at a path, such as a device or a pipe, is written through, and {@code -}
 * is standard output: there nothing can be taken back.
 *
 * <p>Not buffered and not thread-safe. The messages of its exceptions are fit for users.
 */
public final class OutputFile extends OutputStream {

  /** How a user names standard output. */
  public static final Path STANDARD_OUTPUT = Path.of("-");

  /** As many as Linux follows. */
  private static final int LINKS_MAX = 40;

  private final Path named;
  private final OutputStream out;

  /** The plain file that is to be written, behind all links; null if it is written through. */
  private final Path place;

  /** What becomes the plain file; null if it is written through. */
  private final Path part;

  private long bytes;

  private OutputFile(Path named, OutputStream out, Path place, Path part) {
    this.named = named;
    this.out = out;
    this.place = place;
    this.part = part;
  }

  /**
   * Opens it, which waits for the reader of a pipe. Throws if it can be told not to be writable.
   */
  public static OutputFile open(Path named) throws IOException {
    if (isStandardOutput(named)) {
      return new OutputFile(named, standardOutput(), null, null);
    }
    if (Files.isDirectory(named)) {
      throw UnwritableFileException.folder(named);
    }
    try {
      Path place = follow(named);
      if (Files.exists(place) && !Files.isRegularFile(place)) {
        return new OutputFile(
            named, Files.newOutputStream(place, StandardOpenOption.WRITE), null, null);
      }
      if (isOpenFile(place)) {
        return new OutputFile(
            named, Files.newOutputStream(place, StandardOpenOption.APPEND), null, null);
      }
      Path part = createPart(place);
      // For an end by a signal; in all others it is gone already.
      part.toFile().deleteOnExit();
      return new OutputFile(named, Files.newOutputStream(part), place, part);
    } catch (IOException fault) {
      throw UnwritableFileException.of(named, fault);
    }
  }

  /**
   * Opens it for what is of use before it is whole, such as a record of what goes on: a plain file
   * is written through, too.
   */
  public static OutputFile openThrough(Path named) throws IOException {
    try {
      return new OutputFile(named, Files.newOutputStream(named), null, null);
    } catch (IOException fault) {
      throw UnwritableFileException.of(named, fault);
    }
  }

  /** Writes a text as the whole of what the user named. */
  public static void write(Path named, String text) throws IOException {
    if (isStandardOutput(named)) {
      // The main method tells a closed pipe from a loss.
      System.out.writeBytes(text.getBytes(StandardCharsets.UTF_8));
      return;
    }
    try (OutputFile file = open(named)) {
      file.write(text.getBytes(StandardCharsets.UTF_8));
      file.complete();
    }
  }

  /** Makes a folder that a user has named to be written into, unless it is there. */
  public static void createFolder(Path named) throws IOException {
    try {
      DurableFiles.createDirectories(named);
    } catch (FileAlreadyExistsException file) {
      throw UnwritableFileException.file(named);
    } catch (IOException fault) {
      throw UnwritableFileException.of(named, fault);
    }
  }

  /** Whether a user means standard output: by {@code -}, by {@code /dev/stdout} or a link to it. */
  public static boolean isStandardOutput(Path named) {
    try {
      return named.equals(STANDARD_OUTPUT) || follow(named).equals(follow(Path.of("/dev/stdout")));
    } catch (IOException leadsNowhere) {
      // Whoever opens it is told.
      return false;
    }
  }

  /** How many bytes were written so far. */
  public long bytes() {
    return bytes;
  }

  @Override
  public void write(int single) throws IOException {
    write(new byte[] {(byte) single});
  }

  @Override
  public void write(byte[] source, int offset, int length) throws IOException {
    try {
      out.write(source, offset, length);
      bytes += length;
    } catch (IOException fault) {
      throw UnwritableFileException.of(named, fault);
    }
  }

  /** All is written: a plain file takes its place. Call it once, before {@link #close}. */
  public void complete() throws IOException {
    if (part == null) {
      return;
    }
    try {
      out.close();
      // Some disks say only now that they are full.
      DurableFiles.sync(part);
      if (Files.exists(place)) {
        replace();
      } else {
        Files.move(part, place, StandardCopyOption.ATOMIC_MOVE);
      }
      DurableFiles.sync(place.getParent());
    } catch (IOException fault) {
      throw UnwritableFileException.of(named, fault);
    }
  }

  @Override
  public void close() throws IOException {
    try (out) {
      if (part != null) {
        Files.deleteIfExists(part);
      }
    }
  }

  private void replace() throws IOException {
    try {
      PosixFileAttributes old = Files.readAttributes(place, PosixFileAttributes.class);
      PosixFileAttributeView view = Files.getFileAttributeView(part, PosixFileAttributeView.class);
      if (!old.group().equals(view.readAttributes().group())) {
        view.setGroup(old.group());
      }
      if (!old.owner().equals(view.getOwner())) {
        view.setOwner(old.owner());
      }
      view.setPermissions(old.permissions());
      Files.move(part, place, StandardCopyOption.ATOMIC_MOVE);
    } catch (FileSystemException irreplaceable) {
      overwrite();
    }
  }

  /**
   * For a file that may be written but not replaced: somebody else's, one that a container has
   * mounted by itself, one in a folder that takes no new files.
   */
  private void overwrite() throws IOException {
    long room = Files.getFileStore(place).getUsableSpace() + Files.size(place);
    if (Files.size(part) > room) {
      throw new IOException("the disk has room for " + room + " bytes only");
    }
    try (OutputStream old =
        Files.newOutputStream(
            place, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)) {
      Files.copy(part, old);
    }
    DurableFiles.sync(place);
  }

  private static Path createPart(Path place) throws IOException {
    Path folder = place.getParent();
    if (!Files.exists(place)) {
      return Files.createFile(folder.resolve(".rialto-" + UUID.randomUUID() + ".part"));
    }
    if (!Files.isWritable(place)) {
      throw new AccessDeniedException(place.toString());
    }
    // Readable by its owner only: who may not read the old file may not read the new one either.
    return Files.isWritable(folder)
        ? Files.createTempFile(folder, ".rialto-", ".part")
        : Files.createTempFile(".rialto-", ".part");
  }

  /** Stays open when it is closed: there may be more to say. */
  private static OutputStream standardOutput() {
    return new OutputStream() {
      @Override
      public void write(int single) throws IOException {
        write(new byte[] {(byte) single}, 0, 1);
      }

      @Override
      public void write(byte[] source, int offset, int length) throws IOException {
        System.out.write(source, offset, length);
        if (System.out.checkError()) {
          throw new IOException("it takes no more");
        }
      }
    };
  }

  /** Whether it is a file that a process holds open, such as {@code /dev/stderr}. */
  private static boolean isOpenFile(Path place) {
    return place.startsWith("/proc");
  }

  /** Where links lead in the end, whether something is there or not. */
  private static Path follow(Path named) throws IOException {
    Path place = inRealFolder(named.toAbsolutePath());
    for (int links = 0; Files.isSymbolicLink(place) && !isOpenFile(place); links++) {
      if (links == LINKS_MAX) {
        throw new FileSystemException(named.toString(), null, "its links lead in a circle");
      }
      place = inRealFolder(place.resolveSibling(Files.readSymbolicLink(place)));
    }
    return place;
  }

  private static Path inRealFolder(Path place) throws IOException {
    if (place.getParent() == null) {
      return place;
    }
    Path folder = place.getParent().toRealPath();
    if (!Files.isDirectory(folder)) {
      throw new NoSuchFileException(folder.toString());
    }
    return folder.resolve(place.getFileName());
  }
}
