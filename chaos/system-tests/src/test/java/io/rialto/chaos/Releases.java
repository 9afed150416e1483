package io.rialto.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.google.common.base.Splitter;
import com.google.common.collect.Lists;
import io.rialto.admin.cluster.Installation;
import io.rialto.admin.cluster.Programs;
import io.rialto.chaos.promises.TrialCluster;
import io.rialto.node.NodeMain;
import io.rialto.node.ReleasedData;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The programs of earlier releases. */
public final class Releases {
  private static final int EXIT_NO_HISTORY = 3;
  private static final int NODE_COLUMN = 2;

  private Releases() {}

  /** The commit of the newest release. */
  public static String newest() throws IOException {
    List<String> all = commits();
    return all.get(all.size() - 1);
  }

  /** The commits of the other releases that can be built. */
  public static List<String> older() throws IOException {
    List<String> all = commits();
    return all.subList(0, all.size() - 1);
  }

  /** The commits of all releases that can be built, oldest first. */
  public static List<String> commits() throws IOException {
    return Files.readAllLines(BuiltPrograms.root().resolve(".ci/releases")).stream()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .map(Splitter.on(' ').omitEmptyStrings()::splitToList)
        .filter(columns -> !columns.get(NODE_COLUMN).equals("-"))
        .map(columns -> columns.get(0))
        .toList();
  }

  /** Builds a release from Git history, and skips the test if the history lacks it. */
  public static Programs build(String commit) throws IOException, InterruptedException {
    return Programs.below(runBuild(commit).resolve(commit));
  }

  /** As {@link #build}, but with every program; returns the release's launcher. */
  static Path buildWhole(String commit) throws IOException, InterruptedException {
    return runBuild(commit, "--whole").resolve(commit + "-whole/rialto");
  }

  private static Path runBuild(String... arguments) throws IOException, InterruptedException {
    Path root = BuiltPrograms.root();
    Process build =
        new ProcessBuilder(Lists.asList(root.resolve(".ci/build-release").toString(), arguments))
            .redirectErrorStream(true)
            .start();
    String output = new String(build.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assumeFalse(build.waitFor() == EXIT_NO_HISTORY, output);
    assertThat(build.exitValue()).as(output).isZero();
    return root.resolve("target/releases");
  }

  /** The committed node of 55fe98b, with the Ratis that it ran on and today's other libraries. */
  public static Programs firstWithCurrentLibraries() throws IOException {
    Installation current = new Installation(BuiltPrograms.root());
    Manifest manifest = new Manifest();
    Attributes attributes = manifest.getMainAttributes();
    attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
    attributes.put(Attributes.Name.MAIN_CLASS, NodeMain.class.getName());
    attributes.put(
        Attributes.Name.CLASS_PATH,
        Stream.of(
                ReleasedData.FOLDER.resolve("raft-node-0.1.0.jar"),
                ReleasedData.FOLDER.resolve("proto-0.1.0.jar"),
                ReleasedData.unpatchedRatis(),
                current.jar("raft-node"))
            .map(jar -> jar.toUri().toASCIIString())
            .collect(Collectors.joining(" ")));

    Path root = TrialCluster.newDirectory("first-release");
    Path programs = Files.createDirectory(root.resolve("programs"));
    new JarOutputStream(Files.newOutputStream(programs.resolve("raft-node.jar")), manifest).close();
    Files.createSymbolicLink(programs.resolve("quote-proxy.jar"), current.jar("quote-proxy"));
    Files.createSymbolicLink(root.resolve("jvm"), current.file("jvm"));
    return Programs.below(root);
  }
}
