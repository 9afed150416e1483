package io.rialto.ratis;

import static net.bytebuddy.matcher.ElementMatchers.hasMethodName;
import static net.bytebuddy.matcher.ElementMatchers.named;
import static net.bytebuddy.matcher.ElementMatchers.returns;

import java.io.IOException;
import java.lang.reflect.Parameter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.asm.MemberSubstitution;
import net.bytebuddy.description.method.MethodDescription;
import net.bytebuddy.description.modifier.Ownership;
import net.bytebuddy.description.modifier.Visibility;
import net.bytebuddy.description.type.TypeDefinition;
import net.bytebuddy.description.type.TypeDescription;
import net.bytebuddy.dynamic.ClassFileLocator;
import net.bytebuddy.dynamic.DynamicType;
import net.bytebuddy.dynamic.scaffold.MethodGraph;
import net.bytebuddy.implementation.bytecode.StackManipulation;
import net.bytebuddy.implementation.bytecode.member.FieldAccess;
import net.bytebuddy.implementation.bytecode.member.MethodInvocation;
import net.bytebuddy.implementation.bytecode.member.MethodVariableAccess;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.pool.TypePool;

/** The build step that unpacks ratis-server and applies each {@link Patch}. */
public final class Instrumenter {
  private static final String NOTICE =
      """

      Rialto has modified classes in this archive. Each has fields named rialto$METHOD$CALL,
      which list the calls that were replaced.
      """;

  /** By default Byte Buddy overlooks what RaftLog inherits from a package-private interface. */
  private static final MethodGraph.Compiler ALL_METHODS =
      new MethodGraph.Compiler.AbstractBase() {
        @Override
        public MethodGraph.Linked compile(TypeDefinition type, TypeDescription caller) {
          return DEFAULT.compile(type);
        }
      };

  private final List<Patch> patches;
  private final Set<Patch> applied = new HashSet<>();
  private final ClassFileLocator classes;
  private final TypePool types;

  private Instrumenter(JarFile released) throws ClassNotFoundException {
    patches = Patch.all();
    // The jar comes first, because the output directory may hold an earlier build's classes.
    classes =
        new ClassFileLocator.Compound(
            new ClassFileLocator.ForJarFile(released),
            ClassFileLocator.ForClassLoader.ofSystemLoader());
    types = TypePool.Default.of(classes);
  }

  /**
   * Fails if a patch finds no call to replace.
   *
   * @param arguments the released jar, and the output directory
   */
  public static void main(String[] arguments) throws IOException, ClassNotFoundException {
    try (JarFile released = new JarFile(arguments[0])) {
      Instrumenter instrumenter = new Instrumenter(released);
      for (JarEntry entry : Collections.list(released.entries())) {
        String name = entry.getName();
        if (!entry.isDirectory() && !name.equals(JarFile.MANIFEST_NAME)) {
          byte[] original = released.getInputStream(entry).readAllBytes();
          writeIfChanged(Path.of(arguments[1], name), instrumenter.transform(name, original));
        }
      }
      instrumenter.requireAllApplied();
    }
  }

  private byte[] transform(String file, byte[] original) {
    if (file.equals("META-INF/NOTICE")) {
      return (new String(original, StandardCharsets.UTF_8) + NOTICE)
          .getBytes(StandardCharsets.UTF_8);
    }
    String className = file.replace(".class", "").replace('/', '.');
    List<Patch> own =
        patches.stream().filter(patch -> patch.className().equals(className)).toList();
    if (own.isEmpty()) {
      return original;
    }
    DynamicType.Builder<?> type =
        new ByteBuddy().redefine(types.describe(className).resolve(), classes);
    for (Patch patch : own) {
      type =
          type.defineField(patch.marker(), boolean.class, Visibility.PRIVATE, Ownership.STATIC)
              .visit(
                  MemberSubstitution.relaxed()
                      .with(ALL_METHODS)
                      .method(named(patch.call()).and(returns(patch.replacement().getReturnType())))
                      .replaceWith(
                          (owner, caller, pool) ->
                              (target, onStack, result, handle, call, offset) ->
                                  invoke(patch, caller, onStack.size()))
                      .on(hasMethodName(patch.methodName()))
                      .writerFlags(ClassWriter.COMPUTE_MAXS));
    }
    return type.make(types).getBytes();
  }

  private StackManipulation invoke(Patch patch, MethodDescription caller, int argumentsOnStack) {
    applied.add(patch);
    List<StackManipulation> steps = new ArrayList<>();
    Stream.of(patch.replacement().getParameters())
        .skip(argumentsOnStack)
        .forEach(parameter -> steps.add(load(parameter, caller)));
    steps.add(MethodInvocation.invoke(new MethodDescription.ForLoadedMethod(patch.replacement())));
    return new StackManipulation.Compound(steps);
  }

  private static StackManipulation load(Parameter parameter, MethodDescription caller) {
    TypeDescription owner = caller.getDeclaringType().asErasure();
    Replaces.CallerField field = parameter.getAnnotation(Replaces.CallerField.class);
    if (field != null) {
      return new StackManipulation.Compound(
          MethodVariableAccess.loadThis(),
          FieldAccess.forField(owner.getDeclaredFields().filter(named(field.value())).getOnly())
              .read());
    }
    return owner.represents(parameter.getType())
        ? MethodVariableAccess.loadThis()
        : MethodVariableAccess.load(
            caller
                .getParameters()
                .filter(each -> each.getType().represents(parameter.getType()))
                .getOnly());
  }

  private void requireAllApplied() {
    List<Patch> unused = patches.stream().filter(patch -> !applied.contains(patch)).toList();
    if (!unused.isEmpty()) {
      throw new IllegalStateException("this version of Ratis makes no such call: " + unused);
    }
  }

  /** A new timestamp would make Maven recompile the server. */
  private static void writeIfChanged(Path file, byte[] contents) throws IOException {
    if (!Files.exists(file) || !Arrays.equals(Files.readAllBytes(file), contents)) {
      Files.createDirectories(file.getParent());
      Files.write(file, contents);
    }
  }
}
