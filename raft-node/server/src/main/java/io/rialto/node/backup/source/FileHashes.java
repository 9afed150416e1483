package io.rialto.node.backup.source;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.Map;

/**
 * SHA-256 of files that never change, each read once: hard links to the same file share it. For one
 * thread at a time.
 */
final class FileHashes {
  private static final int BUFFER_BYTES = 1 << 16;

  private Map<Object, ByteString> known = Map.of();
  private final Map<Object, ByteString> met = new HashMap<>();

  ByteString of(Path file) throws IOException {
    BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
    Object key =
        attributes.fileKey() == null
            ? file
            : attributes.fileKey() + "/" + attributes.size() + "/" + attributes.lastModifiedTime();
    ByteString hash = known.get(key);
    if (hash == null) {
      hash = read(file);
    }
    met.put(key, hash);
    return hash;
  }

  /** Forgets all but what was asked for since the last call. */
  void forgetOthers() {
    known = Map.copyOf(met);
    met.clear();
  }

  private static ByteString read(Path file) throws IOException {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      byte[] buffer = new byte[BUFFER_BYTES];
      try (InputStream in = new DigestInputStream(Files.newInputStream(file), digest)) {
        while (in.read(buffer) >= 0) {
          // The digest takes it on the way.
        }
      }
      return ByteString.copyFrom(digest.digest());
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("every Java platform has SHA-256", impossible);
    }
  }
}
