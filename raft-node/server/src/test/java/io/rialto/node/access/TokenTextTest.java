package io.rialto.node.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

class TokenTextTest {
  @Test
  void aTokenDoesNotPrintItsSecret() {
    Token token = new Token(1, 7, ByteString.copyFromUtf8("s3cret"), "alice");

    assertThat(token.toString()).contains("alice").doesNotContain("s3cret");
  }
}
