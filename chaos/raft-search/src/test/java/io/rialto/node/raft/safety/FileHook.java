package io.rialto.node.raft.safety;

import java.io.IOException;

/** Defined in the bootstrap class loader by {@link FileWatch}, so that the JDK's classes see it. */
public abstract class FileHook {
  public static volatile FileHook installed;

  /** Returns what to run after the operation, or null. */
  public abstract Runnable before(String operation, String path) throws IOException;
}
