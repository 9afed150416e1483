package io.rialto.proto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.CaseFormat;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.rialto.proto.calls.Portfolio;
import java.lang.reflect.Method;
import java.util.List;
import java.util.NoSuchElementException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What {@code unknown-figures.xml} makes of protoc's classes. */
class UnknownFiguresTest {

  static List<FieldDescriptor> figures() {
    return Portfolio.getDescriptor().getFile().getMessageTypes().stream()
        .filter(type -> !type.getName().endsWith("Request"))
        .flatMap(type -> type.getFields().stream())
        .filter(
            field -> field.hasPresence() && field.getJavaType() == FieldDescriptor.JavaType.LONG)
        .toList();
  }

  @ParameterizedTest
  @MethodSource("figures")
  void onlyAnUnknownFiguresGetterThrows(FieldDescriptor field) throws ReflectiveOperationException {
    Class<?> type =
        Class.forName(Portfolio.class.getPackageName() + "." + field.getContainingType().getName());
    Method getter =
        type.getMethod(
            "get" + CaseFormat.LOWER_UNDERSCORE.to(CaseFormat.UPPER_CAMEL, field.getName()));
    Message unknown = (Message) type.getMethod("getDefaultInstance").invoke(null);

    assertThatThrownBy(() -> getter.invoke(unknown))
        .hasCauseInstanceOf(NoSuchElementException.class);
    assertThat(getter.invoke(unknown.toBuilder().setField(field, 0L).build())).isEqualTo(0L);
    assertThat(unknown.getField(field)).as("by reflection").isEqualTo(0L);
  }
}
