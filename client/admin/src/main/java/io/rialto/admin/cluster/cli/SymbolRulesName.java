package io.rialto.admin.cluster.cli;

import io.rialto.proto.shape.SymbolRules;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads {@code course} or {@code exchange} from a command line. */
final class SymbolRulesName implements ITypeConverter<SymbolRules> {
  @Override
  public SymbolRules convert(String word) {
    try {
      return SymbolRules.named(word);
    } catch (IllegalArgumentException unknown) {
      throw new TypeConversionException(unknown.getMessage());
    }
  }
}
