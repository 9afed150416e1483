package io.rialto.chaos;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What chaos may import, and which of its packages may import which (docs/architecture.md). */
class ArrowsTest {
  private static JavaClasses module;

  @BeforeAll
  static void read() {
    module =
        new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages("io.rialto.chaos");
  }

  @Test
  void chaosReachesNodesAndProxiesOnlyAsProcesses() {
    noClasses()
        .should()
        .dependOnClassesThat(
            resideInAPackage("io.rialto..")
                .and(
                    not(
                        resideInAnyPackage(
                            "io.rialto.chaos..",
                            "io.rialto.admin..",
                            "io.rialto.workloads..",
                            "io.rialto.client..",
                            "io.rialto.proto..",
                            "io.rialto.machine..",
                            "io.rialto.tls.."))))
        .check(module);
  }

  /** Between modules the compiler holds them, too. */
  @ParameterizedTest
  @CsvSource({
    "terminal, ''",
    "cluster, ''",
    "audit, ''",
    "history, ''",
    "chart, ''",
    "check, audit history",
    "bench, audit chart cluster experiments terminal",
    "experiments, bench chart cluster terminal",
    "fault, cluster",
    "report, audit chart check terminal",
    "run, audit check cluster fault history report terminal",
    "demo, audit cluster history terminal",
    "prove, audit terminal",
  })
  void eachPackageImportsOnlyThese(String importing, String imported) {
    String[] allowed =
        Stream.concat(Stream.of(importing), Stream.of(imported.split(" ")))
            .filter(name -> !name.isEmpty())
            .map(name -> "io.rialto.chaos." + name + "..")
            .toArray(String[]::new);
    noClasses()
        .that()
        .resideInAPackage("io.rialto.chaos." + importing + "..")
        .should()
        .dependOnClassesThat(
            resideInAPackage("io.rialto.chaos..").and(not(resideInAnyPackage(allowed))))
        .check(module);
  }
}
