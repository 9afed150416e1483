package io.rialto.node.raft.safety;

import static net.bytebuddy.matcher.ElementMatchers.named;
import static net.bytebuddy.matcher.ElementMatchers.namedOneOf;

import java.io.File;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import net.bytebuddy.agent.ByteBuddyAgent;
import net.bytebuddy.agent.builder.AgentBuilder;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.dynamic.ClassFileLocator;
import net.bytebuddy.dynamic.loading.ClassInjector;
import net.bytebuddy.matcher.ElementMatchers;

/**
 * Routes this JVM's writes, fsyncs, renames and deletions below a directory through its {@link
 * Disk}. Ratis uses {@code java.io.File}, so it cannot be given another file system.
 */
final class FileWatch {
  private static final Map<String, Disk> DISKS = new ConcurrentHashMap<>();

  static {
    Instrumentation jvm = ByteBuddyAgent.install();
    String hook = FileWatch.class.getPackageName() + ".FileHook";
    ClassInjector.UsingUnsafe.Factory.resolve(jvm)
        .make(null)
        .injectRaw(
            Set.of(hook), ClassFileLocator.ForClassLoader.of(FileWatch.class.getClassLoader()));
    Router.install();
    jvm.removeTransformer(
        new AgentBuilder.Default()
            .disableClassFormatChanges()
            .with(AgentBuilder.RedefinitionStrategy.RETRANSFORMATION)
            .with(
                new AgentBuilder.RedefinitionStrategy.DiscoveryStrategy.Explicit(
                    Files.class, channelClass()))
            .with(AgentBuilder.Listener.StreamWriting.toSystemError().withErrorsOnly())
            .ignore(ElementMatchers.none())
            .type(named(channelClass().getName()))
            .transform(
                (type, description, loader, module, domain) ->
                    type.visit(
                            Advice.to(OnChannel.class, After.class)
                                .on(namedOneOf("write", "truncate")))
                        .visit(Advice.to(OnForce.class, After.class).on(named("force"))))
            .type(named(Files.class.getName()))
            .transform(
                (type, description, loader, module, domain) ->
                    type.visit(
                        Advice.to(OnPath.class, After.class)
                            .on(namedOneOf("move", "delete", "deleteIfExists"))))
            .installOn(jvm));
  }

  private FileWatch() {}

  private static Class<?> channelClass() {
    try {
      return Class.forName("sun.nio.ch.FileChannelImpl");
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException("this JDK has another FileChannel", e);
    }
  }

  static void watch(Path directory, Disk disk) {
    DISKS.put(directory + File.separator, disk);
  }

  static void forget(Disk disk) {
    DISKS.values().remove(disk);
  }

  private static final class Router extends FileHook {
    static void install() {
      installed = new Router();
    }

    @Override
    public Runnable before(String operation, String path) throws IOException {
      for (Map.Entry<String, Disk> disk : DISKS.entrySet()) {
        if (path != null && path.startsWith(disk.getKey())) {
          return disk.getValue().before(operation, Path.of(path));
        }
      }
      return null;
    }
  }

  static final class OnChannel {
    @Advice.OnMethodEnter
    static Runnable enter(
        @Advice.Origin("#m") String operation, @Advice.FieldValue("path") String path)
        throws IOException {
      return FileHook.installed.before(operation, path);
    }
  }

  /** The model decides what is durable, so the real fsync would only cost time. */
  static final class OnForce {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static Runnable enter(@Advice.FieldValue("path") String path) throws IOException {
      return FileHook.installed.before("force", path);
    }
  }

  static final class OnPath {
    @Advice.OnMethodEnter
    static Runnable enter(@Advice.Origin("#m") String operation, @Advice.Argument(0) Path path)
        throws IOException {
      return FileHook.installed.before(operation, path.toString());
    }
  }

  static final class After {
    @Advice.OnMethodExit(onThrowable = Throwable.class)
    static void exit(@Advice.Enter Runnable after) {
      if (after != null) {
        after.run();
      }
    }
  }
}
