package io.rialto.node.store;

import io.rialto.node.machine.chassis.AppliedMark;
import io.rialto.node.machine.rows.StateReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** Which entry a checkpoint has caught; looking leaves no trace in it. */
public final class CheckpointMark {
  private static final int FILES_MAX = 8;

  private CheckpointMark() {}

  public static AppliedMark read(Path directory) throws IOException {
    return read(directory, AppliedMark::read);
  }

  /** What a reader makes of the checkpoint's META table. */
  public static <T> T read(Path directory, Function<StateReader, T> reader) throws IOException {
    return open(directory, (database, rows) -> reader.apply(rows));
  }

  /** The names of the SSTs that the manifest lists. */
  static Set<String> tables(Path directory) throws IOException {
    return open(
        directory,
        (database, rows) ->
            database.getLiveFilesMetaData().stream()
                .map(table -> Path.of(table.fileName()).getFileName().toString())
                .collect(Collectors.toSet()));
  }

  private static <T> T open(Path directory, BiFunction<RocksDB, StateReader, T> reader)
      throws IOException {
    ManifestRecords.requireKnownTypes(directory);
    try {
      return look(directory, reader);
    } catch (RocksDBException e) {
      throw new StoreException("cannot read the checkpoint in " + directory, e);
    } finally {
      // The database's own; a checkpoint has none. It cannot be told to write none without calling
      // back into Java, which it must not.
      Files.deleteIfExists(directory.resolve("LOG"));
    }
  }

  private static <T> T look(Path directory, BiFunction<RocksDB, StateReader, T> reader)
      throws RocksDBException {
    List<ColumnFamilyHandle> handles = new ArrayList<>();
    try (NativeResources resources = new NativeResources()) {
      DBOptions options = resources.add(new DBOptions().setMaxOpenFiles(FILES_MAX));
      // A descriptor without options makes its own, with a block cache that nothing ever frees.
      ColumnFamilyOptions family = resources.add(new ColumnFamilyOptions());
      List<ColumnFamilyDescriptor> families =
          List.of(
              new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY, family),
              new ColumnFamilyDescriptor(StateStore.STATE, family),
              new ColumnFamilyDescriptor(StateStore.AUDIT, family));
      RocksDB database =
          resources.add(RocksDB.openReadOnly(options, directory.toString(), families, handles));
      handles.forEach(resources::add);
      ReadOptions latest = resources.add(new ReadOptions());
      return reader.apply(
          database, new RowReader(database, table -> handles.get(1), latest, ignored -> {}));
    }
  }
}
