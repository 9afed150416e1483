package io.rialto.node;

import io.rialto.node.raft.Archive;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The releases that stored the same set of files, with what each printed about them. A README in
 * the release's folder has the commands.
 */
@SuppressWarnings("ImmutableEnumChecker") // Its records hold only strings and numbers.
public enum StoredRelease {
  FORMAT_6(
      "7d54067",
      6,
      new Hashes("fd9e9d1f674a1bdb", "b31a2ac010fd9a8f", "a5be83557bc98773"),
      new Backup(90, "dfd673edc49f868aa2f82bf6aac42e0e968722d8d59d9b7c4414b7e7a3becc12", 78),
      "3447fd144daec7a40af32099b9679dc9f258bfe3eeb02de2bcd3be8289716dff"),
  FORMAT_7(
      "0.2.0",
      7,
      new Hashes("76f2d8b6c2579aaf", "ae5d8130725ffd69", "e5a5bfdf48dbc9a5"),
      new Backup(89, "f67177155d7cb0a6fad4ebcf3eb76e5fe1d2beb2ff9e9805679843fbb49ab89c", 67),
      "dce6659f9a3d08265fb7489d6185e861fc0a3284fca552e223c7101726e36554"),
  FORMAT_8(
      "0.3.0",
      8,
      new Hashes("60c9d17555cf2638", "963bd8bcc74e2501", "1921c8517ced1ff7"),
      new Backup(113, "565bf5b059b96fab4ff94ff21a8991a8edc80d0b3c4d88200215c38879b49174", 91),
      "86699263c65a451f34226068c36f7372187113728f269f448dd0a7324b224046");

  /** The first digits of each data directory's last state hash. */
  record Hashes(String voter, String replica, String bookstore) {}

  /** The latest backup, and how far the audit log was archived by then. */
  record Backup(long index, String hash, long archivedIndex) {}

  private final String folder;
  final int format;
  final Hashes hashes;
  final Backup backup;
  final String jarDigest;

  StoredRelease(String folder, int format, Hashes hashes, Backup backup, String jarDigest) {
    this.folder = folder;
    this.format = format;
    this.hashes = hashes;
    this.backup = backup;
    this.jarDigest = jarDigest;
  }

  Path file(String name) throws IOException {
    return ReleasedData.file(folder, name);
  }

  public Path unpack(String name, Path parent) throws IOException {
    Archive.unpack(file(name + ".zip"), parent.resolve(name));
    return parent.resolve(name);
  }
}
