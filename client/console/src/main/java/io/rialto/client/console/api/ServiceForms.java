package io.rialto.client.console.api;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import io.rialto.client.cli.JarSchema;
import io.rialto.machine.plugin.Contract;
import java.util.Locale;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The schema in force, as the page builds its forms from it; request-draft.js has the shape. It is
 * as public as the OpenAPI document, which will not do for a form: that has no oneofs, no presence,
 * no types of map keys, and not the fields' declared names.
 */
public final class ServiceForms implements Request.Handler {

  /**
   * How many levels of nested messages the console's form for a custom method offers. A recursive
   * schema has no end of its own. Send a deeper request through the HTTP API.
   *
   * @see "Limits: Console and HTTP API"
   */
  static final int FORM_DEPTH_MAX = 8;

  /**
   * How many values of a custom method's reply the console shows by field name. It shows a reply
   * with more as JSON, since the page is drawn each second.
   *
   * @see "Limits: Console and HTTP API"
   */
  static final int REPLY_VALUES_MAX = 2_000;

  private final ServedSchemas schemas;

  public ServiceForms(ServedSchemas schemas) {
    this.schemas = schemas;
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) {
    response
        .getHeaders()
        .put(HttpHeader.CONTENT_TYPE, "application/json")
        .put(HttpHeader.CACHE_CONTROL, "no-store");
    Content.Sink.write(response, true, of(schemas.state().current().jar()).toString(), callback);
    return true;
  }

  /** As the schema spells it; a state machine's own name is in lower case. */
  static String name(Contract contract) {
    return contract.schema().getServices().stream()
        .map(ServiceDescriptor::getName)
        .filter(contract.name()::equalsIgnoreCase)
        .findFirst()
        .orElse(contract.name());
  }

  private static ObjectNode of(JarSchema jar) {
    ObjectNode forms =
        JsonNodeFactory.instance
            .objectNode()
            .put("digest", jar.digest())
            .put("depthMax", FORM_DEPTH_MAX)
            .put("replyValuesMax", REPLY_VALUES_MAX);
    Types types = new Types(forms.putObject("messages"), forms.putObject("enums"));
    ArrayNode methods = forms.putArray("methods");
    for (Contract.Method method : jar.contract().methods()) {
      methods
          .addObject()
          .put("name", method.name())
          .put("isQuery", method.isQuery())
          .set("request", types.of(method.request().getDescriptorForType()))
          .set("reply", types.of(method.reply().getDescriptorForType()));
    }
    return forms;
  }

  /** Messages and enums by their full names. Each is entered when a type first refers to it. */
  private record Types(ObjectNode messages, ObjectNode enums) {

    /** Most well-known types have a JSON form of their own. */
    ObjectNode of(Descriptor message) {
      return switch (message.getFile().getName()) {
        case "google/protobuf/wrappers.proto" -> of(message.findFieldByName("value"));
        case "google/protobuf/timestamp.proto" -> type("timestamp", message.getFullName());
        case "google/protobuf/duration.proto" -> type("duration", message.getFullName());
        case "google/protobuf/field_mask.proto" -> type("fieldMask", message.getFullName());
        case "google/protobuf/any.proto", "google/protobuf/struct.proto" ->
            type("json", message.getFullName());
        default -> {
          if (!messages.has(message.getFullName())) {
            ArrayNode fields = messages.putArray(message.getFullName());
            message.getFields().forEach(field -> put(field, fields.addObject()));
          }
          yield type("message", message.getFullName());
        }
      };
    }

    private void put(FieldDescriptor field, ObjectNode json) {
      json.put("name", field.getName())
          .put("jsonName", field.getJsonName())
          .put("label", label(field));
      if (field.isMapField()) {
        json.set("key", of(field.getMessageType().findFieldByName("key")));
      }
      json.set(
          "type", of(field.isMapField() ? field.getMessageType().findFieldByName("value") : field));
      if (field.getRealContainingOneof() != null) {
        json.put("oneof", field.getRealContainingOneof().getName());
      }
    }

    private static String label(FieldDescriptor field) {
      if (field.isRepeated()) {
        return field.isMapField() ? "map" : "repeated";
      }
      if (field.isRequired()) {
        return "required";
      }
      return field.hasPresence() ? "optional" : "implicit";
    }

    private ObjectNode of(FieldDescriptor field) {
      String name = field.getType().name().toLowerCase(Locale.ROOT);
      return switch (field.getType()) {
        case MESSAGE, GROUP -> of(field.getMessageType());
        case ENUM -> of(field.getEnumType());
        case INT32, SINT32, SFIXED32 -> type("int32", name);
        case UINT32, FIXED32 -> type("uint32", name);
        case INT64, SINT64, SFIXED64 -> type("int64", name);
        case UINT64, FIXED64 -> type("uint64", name);
        case FLOAT, DOUBLE, BOOL, STRING, BYTES -> type(name, name);
      };
    }

    private ObjectNode of(EnumDescriptor values) {
      ArrayNode names = enums.putArray(values.getFullName());
      values.getValues().forEach(value -> names.add(value.getName()));
      return type("enum", values.getFullName());
    }

    private static ObjectNode type(String kind, String name) {
      return JsonNodeFactory.instance.objectNode().put("kind", kind).put("name", name);
    }
  }
}
