package io.rialto.node.inspect;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import io.rialto.node.machine.trading.AccountReader;
import io.rialto.node.machine.trading.Summary;
import io.rialto.node.offline.EntryText;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** Rows for people. */
final class RowText {

  private RowText() {}

  static String key(String key) {
    return '"' + TextFormat.escapeBytes(ByteString.copyFromUtf8(key)) + '"';
  }

  static String key(Table table, byte[] key) {
    return switch (table) {
      case AUDIT -> "of entry " + ByteBuffer.wrap(key).getLong();
      case SESSIONS -> "of session " + ByteBuffer.wrap(key).getLong();
      case REPLIES ->
          "of session "
              + ByteBuffer.wrap(key).getLong()
              + " in entry "
              + ByteBuffer.wrap(key).getLong(Long.BYTES);
      case LOG_INS ->
          "of " + key(new String(key, StandardCharsets.UTF_8).replaceFirst("(?s)\0.*", ""));
      case META, AUDIT_INDEX, ACCESS_LOG, ROUNDS, SEGMENTS -> HexFormat.of().formatHex(key);
      default -> '"' + TextFormat.escapeBytes(key) + '"';
    };
  }

  /** What a replica has under a key. Only accounts and custom rows are decoded. */
  static String value(StateReader rows, Table table, byte[] key) {
    byte[] value = rows.get(table, key);
    if (value == null) {
      return "no row";
    }
    return switch (table) {
      case PLUGGED -> EntryText.fields(ByteString.copyFrom(value));
      case ACCOUNTS -> account(rows, new String(key, StandardCharsets.UTF_8), value);
      default -> value.length + " bytes";
    };
  }

  private static String account(StateReader rows, String user, byte[] value) {
    try {
      Summary account = AccountReader.summary(rows, user);
      return "cash "
          + EntryText.dollars(account.cashCents())
          + ", reserved "
          + EntryText.dollars(account.reservedCents());
    } catch (IllegalStateException | IllegalArgumentException | IndexOutOfBoundsException e) {
      return value.length + " bytes that are no account (" + e.getMessage() + ")";
    }
  }
}
