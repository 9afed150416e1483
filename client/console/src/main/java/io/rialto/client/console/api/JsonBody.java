package io.rialto.client.console.api;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import io.rialto.proto.shape.Money;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.CommandKind;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * A JSON object, read strictly: a misspelt or repeated {@code order} must not commit another one.
 * What is malformed throws {@link IllegalArgumentException} with words for the caller.
 */
record JsonBody(ObjectNode json) {
  private static final List<String> COMMAND_FIELDS =
      List.of("command", "user", "symbol", "amount", "shares", "limit", "order", "filename");
  private static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  static JsonBody parse(byte[] body) {
    try {
      if (JSON.readTree(body) instanceof ObjectNode object) {
        return new JsonBody(object);
      }
      throw new IllegalArgumentException("the body must be a JSON object");
    } catch (IOException malformed) {
      String why =
          malformed instanceof JacksonException json
              ? json.getOriginalMessage()
              : malformed.getMessage();
      throw new IllegalArgumentException("the body is not JSON: " + why, malformed);
    }
  }

  /** Refuses other fields than these. */
  JsonBody only(List<String> names) {
    for (Map.Entry<String, JsonNode> field : json.properties()) {
      if (!names.contains(field.getKey())) {
        throw new IllegalArgumentException(
            "the field " + field.getKey() + " is unknown; there are " + names);
      }
    }
    return this;
  }

  /** Empty if it is absent. */
  String text(String name) {
    if (json.has(name) && !json.get(name).isTextual()) {
      throw new IllegalArgumentException(name + " must be a string");
    }
    return json.path(name).asText();
  }

  /** A trading command; the SDK checks which fields it takes. */
  Command command() {
    only(COMMAND_FIELDS);
    return Command.newBuilder()
        .setKind(kind(text("command")))
        .setUser(text("user"))
        .setSymbol(text("symbol"))
        .setFilename(text("filename"))
        .setAmountCents(cents("amount"))
        .setLimitCents(cents("limit"))
        .setShares(count("shares"))
        .setOrder(count("order"))
        .build();
  }

  private static CommandKind kind(String name) {
    EnumValueDescriptor named = CommandKind.getDescriptor().findValueByName(name);
    if (named == null || named.getNumber() == 0) {
      throw new IllegalArgumentException(
          "command must be a trading command, such as ADD, BUY or COMMIT_BUY");
    }
    return CommandKind.valueOf(named);
  }

  private long cents(String name) {
    return json.has(name) ? Money.parseCents(text(name)) : 0;
  }

  private long count(String name) {
    return json.has(name) ? ApiRequest.number(name, json.get(name).toString()) : 0;
  }
}
