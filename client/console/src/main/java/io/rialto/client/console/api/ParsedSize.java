package io.rialto.client.console.api;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.TypeRegistry;
import com.google.protobuf.WireFormat;
import java.io.IOException;

/**
 * Estimates the heap that a message takes while it is parsed and printed. Its length does not tell:
 * two bytes can be an object with a hundred fields.
 */
record ParsedSize(TypeRegistry types) {

  private static final int OBJECT_BYTES = 48;
  private static final int FIELD_BYTES = 8;

  /** One byte can be a long in a list that grows by copying. */
  private static final int NUMBER_FACTOR = 20;

  /** A string is copied when it is escaped. */
  private static final int TEXT_FACTOR = 4;

  /** The content of an Any becomes a DynamicMessage, which keeps its fields in a map. */
  private static final int DYNAMIC_FACTOR = 24;

  /** Protocol Buffers parses no deeper. */
  private static final int DEPTH_MAX = 100;

  /** Throws {@link IllegalStateException} if the bytes are no such message. */
  long of(Descriptor type, ByteString message) {
    try {
      return ofMessage(type, message.newCodedInput(), 0);
    } catch (IOException malformed) {
      throw new IllegalStateException("a reply is no " + type.getFullName(), malformed);
    }
  }

  private long ofMessage(Descriptor type, CodedInputStream in, int depth) throws IOException {
    if (depth > DEPTH_MAX) {
      throw new IOException("it is nested too deeply");
    }
    if (type.getFullName().equals(Any.getDescriptor().getFullName())) {
      return ofAny(Any.parseFrom(in), depth);
    }
    long bytes = OBJECT_BYTES + (long) FIELD_BYTES * type.getFieldCount();
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
      if (field != null && WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
        bytes += ofDelimited(field, in, depth);
      } else {
        int start = in.getTotalBytesRead();
        in.skipField(tag);
        boolean isInline =
            field != null && !field.isRepeated() && field.getType() != FieldDescriptor.Type.GROUP;
        bytes += isInline ? 0 : (long) NUMBER_FACTOR * (in.getTotalBytesRead() - start);
      }
    }
    return bytes;
  }

  private long ofDelimited(FieldDescriptor field, CodedInputStream in, int depth)
      throws IOException {
    int length = in.readRawVarint32();
    if (field.getJavaType() != FieldDescriptor.JavaType.MESSAGE) {
      in.skipRawBytes(length);
      return OBJECT_BYTES + (long) length * (field.isPackable() ? NUMBER_FACTOR : TEXT_FACTOR);
    }
    int outer = in.pushLimit(length);
    long bytes = ofMessage(field.getMessageType(), in, depth + 1);
    in.popLimit(outer);
    return bytes;
  }

  private long ofAny(Any any, int depth) throws IOException {
    Descriptor type =
        any.getTypeUrl().isEmpty() ? null : types.getDescriptorForTypeUrl(any.getTypeUrl());
    long content = type == null ? 0 : ofMessage(type, any.getValue().newCodedInput(), depth + 1);
    return OBJECT_BYTES + (long) DYNAMIC_FACTOR * any.getValue().size() + content;
  }
}
