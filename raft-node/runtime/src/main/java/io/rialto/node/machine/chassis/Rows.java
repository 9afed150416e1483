package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.KeyRange;
import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;
import io.rialto.node.machine.rows.RowSink;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.StateReader.RowVisitor;
import io.rialto.node.machine.rows.Table;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;

/**
 * The state's rows as the machine sees them: what earlier entries wrote, beneath what the current
 * entry has changed so far. A row that changes several times within an entry is one change, and
 * changes come out by table and key, whatever order they were made in. A row that comes and goes
 * within the entry is none, where its key does not come again ({@link Table#isWrittenOnce}).
 */
public final class Rows implements StateReader, RowSink {
  /**
   * The revision of format 7 that 0.2.0 stores. It never changes: development builds wrote lower
   * ones, which are refused, and a change to rows, entries or results needs a new format.
   */
  public static final int REVISION = 3;

  private final StateReader reader;
  private final EnumMap<Table, TableChanges> changed = new EnumMap<>(Table.class);
  private long form;

  public Rows(StateReader reader) {
    this.reader = reader;
    form = formOf(reader);
  }

  /**
   * The form of all rows; 0 if there are none.
   *
   * @throws OtherRevisionException if they are of format 7 in another revision
   */
  public static long formOf(StateReader reader) {
    byte[] row = reader.get(Table.META, Keys.FORMAT);
    if (row == null) {
      return 0;
    }
    RowDecoder stored = new RowDecoder(row);
    long form = stored.number();
    if (hasRevision(form)) {
      long revision = stored.isAtEnd() ? 0 : stored.number();
      if (revision != REVISION) {
        throw new OtherRevisionException("the state", revision);
      }
    }
    return form;
  }

  /** Whether the rows and entries of a format carry {@link #REVISION}. */
  public static boolean hasRevision(long format) {
    return format == 7;
  }

  /** Whatever computes other results than an earlier release asks this first. */
  public boolean has(Feature feature) {
    return feature.isIn(form);
  }

  /** The storage format. */
  int form() {
    return (int) form;
  }

  /** How many rows of one kind an entry deletes for expiry; before format 6 all that are due. */
  long expiryRowsMax() {
    return has(Feature.BOUNDED_EXPIRY) ? ChassisLimits.EXPIRY_ROWS_MAX : Long.MAX_VALUE;
  }

  /** From now on the rows have this form: on all replicas, since an entry says so. */
  void have(int newForm) {
    form = newForm;
    RowEncoder row = new RowEncoder().number(newForm);
    put(Table.META, Keys.FORMAT, (hasRevision(newForm) ? row.number(REVISION) : row).toBytes());
  }

  @Override
  public byte[] get(Table table, byte[] key) {
    return changesOf(table).get(key);
  }

  /** The visitor may change rows, but this scan shows them as they were when it began. */
  @Override
  public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
    changesOf(table).scan(new KeyRange(from, to), visitor);
  }

  @Override
  public void put(Table table, byte[] key, byte[] value) {
    changesOf(table).put(key, value);
  }

  @Override
  public void delete(Table table, byte[] key) {
    changesOf(table).delete(key);
  }

  private TableChanges changesOf(Table table) {
    TableChanges changes = changed.get(table);
    if (changes == null) {
      changes = new TableChanges(table, reader);
      changed.put(table, changes);
    }
    return changes;
  }

  /** Of the keys and values that are changed in the table so far. Visits each of them. */
  public long changedBytes(Table table) {
    return changesOf(table).bytes();
  }

  /** What the entry has changed, in order; the next entry starts with nothing changed. */
  public List<Row> take() {
    List<Row> rows = new ArrayList<>();
    changed.values().forEach(changes -> changes.moveTo(rows));
    return rows;
  }

  /** One changed row; a null value deletes it. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared, and too many to copy.
  public record Row(Table table, byte[] key, byte[] value) {
    /** Of its key and value. */
    public int bytes() {
      return key.length + (value == null ? 0 : value.length);
    }
  }
}
