package io.rialto.client.cli;

import io.rialto.machine.plugin.Contract;
import io.rialto.machine.plugin.ContractFiles;
import io.rialto.machine.plugin.MachineJar;
import io.rialto.proto.cluster.GetSchemaReply;
import java.io.IOException;
import java.nio.file.Files;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * The schema of one jar of a custom state machine.
 *
 * @param digest the jar's SHA-256, in hex; empty for a schema that no jar stands behind
 * @param firstLogIndex the first entry that the jar has applied; 0 if that is not known
 */
public record JarSchema(String digest, Contract contract, long firstLogIndex) {

  /** That of a file; throws {@link IllegalArgumentException} if it cannot be read any more. */
  public static JarSchema of(MachineJar jar) {
    try {
      byte[] digest = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(jar.path()));
      return new JarSchema(HexFormat.of().formatHex(digest), jar.contract(), 0);
    } catch (IOException e) {
      throw new IllegalArgumentException(jar.path() + " cannot be read: " + e, e);
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("every JDK has SHA-256", impossible);
    }
  }

  static JarSchema of(GetSchemaReply served) {
    return new JarSchema(
        served.getDigest(),
        ContractFiles.parse(
            served.getName(), served.getFilesList(), served.getTakesLargeRequests()),
        served.getFirstLogIndex());
  }
}
