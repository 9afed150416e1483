package io.rialto.node.plugged;

import io.rialto.node.hosting.TargetFormat;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** The nodes of each test have the development option for storage format 9. */
public final class DevelopmentFormat implements BeforeEachCallback, AfterEachCallback {
  static void select(boolean isSelected) {
    System.setProperty(TargetFormat.PROPERTY, isSelected ? "9" : "");
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    select(true);
  }

  @Override
  public void afterEach(ExtensionContext context) {
    System.clearProperty(TargetFormat.PROPERTY);
  }
}
