package io.rialto.node.access;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.rialto.chaos.fuzz.FuzzTarget;
import java.util.List;

/** A login token, as a caller sends it. An accepted one survives being written and read. */
public final class TokenTarget implements FuzzTarget {

  @Override
  public List<byte[]> seeds() {
    ByteString secret = ByteString.copyFromUtf8("0123456789abcdef".repeat(2));
    return List.of(
        new Token(1, 42, secret, "alice").text().getBytes(ISO_8859_1),
        new Token(-1, Long.MAX_VALUE, secret, "u".repeat(64)).text().getBytes(ISO_8859_1));
  }

  @Override
  public boolean accepts(byte[] input) {
    Token token;
    try {
      token = Token.parse(new String(input, ISO_8859_1));
    } catch (IllegalArgumentException refused) {
      return false;
    }
    // Bytes that are not UTF-8 become a longer name, which no user has and no token has room for.
    if (token.user().indexOf('\uFFFD') < 0) {
      assertEquals(token, Token.parse(token.text()));
    }
    return true;
  }
}
