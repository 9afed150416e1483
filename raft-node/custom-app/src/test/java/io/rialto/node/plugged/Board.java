package io.rialto.node.plugged;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.Message;
import io.rialto.machine.Context;
import io.rialto.machine.Rejection;
import io.rialto.machine.RowReader;
import io.rialto.machine.RowWriter;
import io.rialto.machine.Service;
import io.rialto.node.plugged.BoardProto.Note;
import io.rialto.node.plugged.BoardProto.Notes;
import io.rialto.node.plugged.BoardProto.Prefix;
import io.rialto.node.plugged.BoardProto.Sponge;
import io.rialto.node.plugged.BoardProto.Weather;
import java.security.PublicKey;
import java.util.List;

/** A machine with all that one can have, bugs too: some notes go wrong after they were written. */
public record Board(String name, int version, List<PublicKey> forecasters) implements Service {

  public static Plugged plugged(int version, PublicKey... forecasters) {
    return new Plugged(new Board("Board", version, List.of(forecasters)));
  }

  public static Note note(String text) {
    return Note.newBuilder().setText(text).setUntilMillis(Long.MAX_VALUE).build();
  }

  @Override
  public ServiceDescriptor contract() {
    return BoardProto.getDescriptor().findServiceByName(name);
  }

  @Override
  public void upgrade(Context context, RowWriter rows) {
    rows.put("v" + context.version(), note("v" + context.version()));
  }

  @Override
  public void timePassed(Context context, RowWriter rows) {
    rows.list("", Note.parser()).stream()
        .filter(note -> note.getUntilMillis() < context.timeMillis())
        .forEach(note -> rows.delete(note.getText()));
  }

  @Override
  public boolean rewindTime(Context context, long fromMillis, RowWriter rows) {
    rows.put("rewound", note("rewound"));
    return context.version() > 1;
  }

  @Override
  public Message execute(Message command, Context context, RowWriter rows) throws Rejection {
    if (command instanceof Sponge) {
      notes("", rows).getTextsList().forEach(rows::delete);
      return notes("", rows);
    }
    Note note = command instanceof Weather weather ? note(weather.getText()) : (Note) command;
    if (note.getText().startsWith("poster")) {
      rows.put(note.getText(), note("x".repeat(250_000)));
      return Notes.getDefaultInstance();
    }
    boolean isThere = rows.get(note.getText(), Note.parser()).isPresent();
    rows.put(note.getText(), note);
    return switch (isThere ? "rude" : note.getText()) {
      case "rude" -> throw new Rejection("not here");
      case "bug" -> throw new ArithmeticException();
      case "unprintable" -> throw new Unprintable();
      case "null" -> null;
      case "other" -> note;
      case "long" -> Notes.newBuilder().addTexts("x".repeat(3_000)).build();
      default -> notes("", rows);
    };
  }

  @Override
  public Message query(Message query, Context context, RowReader rows) {
    return notes(((Prefix) query).getText(), rows);
  }

  private static Notes notes(String prefix, RowReader rows) {
    return Notes.newBuilder()
        .addAllTexts(rows.list(prefix, Note.parser()).stream().map(Note::getText).toList())
        .build();
  }

  @Override
  public int since(Message command) {
    if (command.equals(note("timeless"))) {
      throw new ClassCastException();
    }
    return command instanceof Sponge ? 2 : 1;
  }

  @Override
  public List<PublicKey> signers(Descriptor type) {
    return type.equals(Weather.getDescriptor()) ? forecasters : List.of();
  }

  private static final class Unprintable extends RuntimeException {
    private static final long serialVersionUID = 1L;

    @Override
    public String getMessage() {
      throw new UnsupportedOperationException();
    }
  }
}
