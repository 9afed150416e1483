package io.rialto.node.archive.objects;

import io.rialto.files.DurableFiles;
import io.rialto.node.store.PrivateFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Objects as files that only their owner can read. The folder is created with the first one. */
public final class FolderStore implements ObjectStore {
  private final Path root;

  public FolderStore(Path root) {
    this.root = root;
  }

  @Override
  public String nameOf(String key) {
    return root.resolve(key).toString();
  }

  @Override
  public void put(String key, Path file) throws IOException {
    Path target = root.resolve(key);
    PrivateFiles.createDirectory(root);
    PrivateFiles.createDirectory(target.getParent());
    try {
      DurableFiles.write(target, DurableFiles.OWNER_ONLY, out -> Files.copy(file, out));
    } catch (IOException e) {
      // A full disk's message names no file.
      throw e instanceof FileSystemException
          ? e
          : new IOException(target + ": " + e.getMessage(), e);
    }
  }

  @Override
  public void get(String key, Path file) throws IOException {
    // The target keeps its mode.
    try (InputStream in = Files.newInputStream(root.resolve(key));
        OutputStream out = Files.newOutputStream(file)) {
      in.transferTo(out);
    }
  }

  @Override
  public Optional<Head> head(String key) throws IOException {
    try {
      return Optional.of(new Head(Files.size(root.resolve(key)), Temperature.READABLE));
    } catch (NoSuchFileException missing) {
      return Optional.empty();
    }
  }

  @Override
  public List<Listed> list(String directory) throws IOException {
    List<Listed> listed = new ArrayList<>();
    if (Files.isDirectory(root.resolve(directory))) {
      try (Stream<Path> files = Files.walk(root.resolve(directory))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          Instant modified = Files.getLastModifiedTime(file).toInstant();
          listed.add(new Listed(root.relativize(file).toString(), versionOf(file), modified));
        }
      }
    }
    return listed;
  }

  /** As a listing has it. */
  public static String versionOf(Path file) throws IOException {
    BasicFileAttributes is = Files.readAttributes(file, BasicFileAttributes.class);
    return is.size() + " " + is.lastModifiedTime() + " " + is.fileKey();
  }

  @Override
  public void delete(String key) throws IOException {
    DurableFiles.delete(root.resolve(key));
  }

  @Override
  public void restore(String key) {
    // No file is cold.
  }

  @Override
  public void close() {
    // Nothing stays open.
  }
}
