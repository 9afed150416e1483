package io.rialto.node.plugged;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.rialto.machine.Context;
import io.rialto.machine.Messages;
import io.rialto.machine.Rejection;
import io.rialto.machine.RowReader;
import io.rialto.machine.RowWriter;
import io.rialto.machine.ServiceV2;
import io.rialto.node.plugged.BoardProto.Note;
import io.rialto.node.plugged.BoardProto.Notes;
import io.rialto.node.plugged.BoardProto.Prefix;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The {@link Board} at API level 2. Its callbacks leave notes, and a query waits for a note with
 * its prefix.
 */
public class Mailbox extends Edition implements ServiceV2 {
  @Override
  public Message execute(Message command, Context context, RowWriter rows) throws Rejection {
    Note note = (Note) command;
    if (note.getText().equals("spam")) {
      throw new Rejection("SPAM", "not here");
    }
    if (note.getText().startsWith("parcel")) {
      rows.put("parcel", note);
      return Notes.getDefaultInstance();
    }
    if (note.getText().equals("sweep")) {
      Notes.Builder seen = Notes.newBuilder();
      rows.scan(
          "",
          Note.parser(),
          (key, row) -> {
            rows.delete(key);
            rows.put(key + "'", row);
            return seen.addTexts(key).getTextsCount() < 100;
          });
      return seen.build();
    }
    return super.execute(command, context, rows);
  }

  @Override
  public List<String> awaits(Message query, Context context, RowReader rows) {
    String prefix = ((Prefix) query).getText();
    return rows.list(prefix, Note.parser()).isEmpty()
        ? Collections.nCopies(prefix.equals("greedy") ? 17 : 1, prefix)
        : List.of();
  }

  @Override
  public void restored(Context context, RowWriter rows) {
    leave("callback " + context.timeMillis() + " restored", rows);
  }

  @Override
  public void resumed(Context context, long sinceMillis, RowWriter rows) {
    leave("callback " + context.timeMillis() + " resumed " + sinceMillis, rows);
  }

  /** Ends one note in each entry, but never "due stuck". */
  @Override
  public void timePassed(Context context, RowWriter rows) {
    firstDue(rows)
        .filter(
            note ->
                note.getUntilMillis() <= context.timeMillis()
                    && !note.getText().equals("due stuck"))
        .ifPresent(note -> rows.delete(note.getText()));
  }

  @Override
  public long nextDueMillis(Context context, RowReader rows) {
    return firstDue(rows).map(Note::getUntilMillis).orElse(Long.MAX_VALUE);
  }

  private static Optional<Note> firstDue(RowReader rows) {
    return rows.list("due", Note.parser()).stream().findFirst();
  }

  private static void leave(String text, RowWriter rows) {
    rows.put(text, Board.note(text));
  }

  static Prefix prefix(String text) {
    return Prefix.newBuilder().setText(text).build();
  }

  static List<String> texts(ByteString reply) {
    return Messages.parse(Notes.parser(), reply).getTextsList();
  }
}
