package io.rialto.admin.cluster.cli;

import io.rialto.proto.shape.JarDigests;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** The value of {@code --accept-incompatible}. */
final class JarDigestText implements ITypeConverter<String> {
  @Override
  public String convert(String given) {
    try {
      return JarDigests.require(given);
    } catch (IllegalArgumentException e) {
      throw new TypeConversionException(e.getMessage());
    }
  }
}
