package io.rialto.node.directory;

import io.rialto.node.process.Advice;

/**
 * One piece of damage in a node's data directory.
 *
 * @param detail one line that names the file
 */
public record Finding(Part part, String detail) {
  public Finding {
    detail =
        detail.replace(". " + Advice.REBUILD_OR_RECOVER, "").replaceAll("[\\s\\p{Cntrl}]+", " ");
  }

  /** What is damaged. It decides how the damage can be repaired. */
  public enum Part {
    /** The live database. */
    STATE,
    SNAPSHOT,
    LOG,
    /** Any other file. */
    METADATA
  }
}
