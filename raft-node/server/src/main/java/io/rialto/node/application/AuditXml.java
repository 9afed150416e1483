package io.rialto.node.application;

import com.google.protobuf.ByteString;
import java.util.Base64;

/** Writes an audit log as XML, one element a line. Empty texts and bytes are left out. */
public final class AuditXml {
  public static final String HEAD = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<log>\n";
  public static final String FOOT = "</log>\n";

  private final StringBuilder out;

  public AuditXml(StringBuilder out) {
    this.out = out;
  }

  public void bytes(String name, ByteString value) {
    text(name, Base64.getEncoder().encodeToString(value.toByteArray()));
  }

  public void begin(String element, long timeMillis, String server, long number) {
    out.append("  <").append(element).append('>');
    field("timestamp", Long.toString(timeMillis));
    field("server", server);
    field("transactionNum", Long.toString(number));
  }

  public void end(String element) {
    out.append("</").append(element).append(">\n");
  }

  public void text(String name, String value) {
    if (!value.isEmpty()) {
      field(name, value);
    }
  }

  public void field(String name, String value) {
    out.append('<').append(name).append('>');
    escape(value);
    out.append("</").append(name).append('>');
  }

  /** As {@link #text}, for text whose characters beyond ASCII are all legal in XML. */
  public void unicode(String name, String value) {
    if (value.isEmpty()) {
      return;
    }
    out.append('<').append(name).append('>');
    for (int point : value.codePoints().toArray()) {
      if (point > '~') {
        out.append("&#").append(point).append(';');
      } else {
        escape(Character.toString(point));
      }
    }
    out.append("</").append(name).append('>');
  }

  private void escape(String value) {
    for (int i = 0; i < value.length(); i++) {
      char c = value.charAt(i);
      switch (c) {
        case '&' -> out.append("&amp;");
        case '<' -> out.append("&lt;");
        case '>' -> out.append("&gt;");
        // All recorded text is printable ASCII; anything else must not break the document.
        default -> out.append(c >= ' ' && c <= '~' ? c : '?');
      }
    }
  }
}
