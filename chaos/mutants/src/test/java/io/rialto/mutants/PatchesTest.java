package io.rialto.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Every patch still fits the code: it applies, and what comes out compiles. */
@Tag("full")
@Tag("suite-repair")
class PatchesTest {
  private static final Path ROOT = Path.of("").toAbsolutePath().getParent().getParent();

  @TempDir Path work;

  @Test
  void everyNamedTestExistsAndLoads() throws Exception {
    List<String> tests =
        Mutant.chosen(Path.of("patches")).stream()
            .flatMap(mutant -> mutant.tests().stream())
            .distinct()
            .toList();

    TestReport report = new Checkout(ROOT, work).load(tests);

    assertThat(report.trouble()).as(Files.readString(work.resolve("loaded/output.txt"))).isEmpty();
    assertThat(report.failed()).isEmpty();
  }

  @Test
  void aTestClassThatDoesNotExistIsReported() throws Exception {
    TestReport report = new Checkout(ROOT, work).load(List.of("io.rialto.NoSuchTest"));

    assertThat(report.trouble()).isNotEmpty();
    assertThat(work.resolve("loaded/output.txt")).content().contains("there is no test class");
  }

  @Test
  void aTestOutsideTheGateIsReported() throws Exception {
    TestReport report = new Checkout(ROOT, work).load(List.of(PatchesTest.class.getName()));

    assertThat(report.trouble()).contains("not in the gate");
  }

  @TestFactory
  Stream<DynamicTest> everyPatchFits() throws IOException {
    List<Mutant> mutants = Mutant.chosen(Path.of("patches"));
    assertThat(mutants).isNotEmpty();
    Checkout checkout = new Checkout(ROOT, work);
    return mutants.stream()
        .map(
            mutant ->
                DynamicTest.dynamicTest(
                    mutant.name(),
                    () -> assertThat(checkout.compilePatched(mutant)).isNotEmptyDirectory()));
  }
}
