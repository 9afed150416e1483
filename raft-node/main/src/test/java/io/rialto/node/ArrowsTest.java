package io.rialto.node;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.rialto.machine.Messages;
import io.rialto.machine.plugin.Contract;
import io.rialto.node.ingress.Ingress;
import io.rialto.node.lifecycle.StartChecks;
import io.rialto.node.lifecycle.StartException;
import io.rialto.node.machine.chassis.AppliedMark;
import io.rialto.node.machine.chassis.Feature;
import io.rialto.node.machine.chassis.MachineMark;
import io.rialto.node.machine.rows.Changes;
import io.rialto.node.machine.rows.EmptyRanges;
import io.rialto.node.machine.rows.KeyRange;
import io.rialto.node.machine.rows.MergedScan;
import io.rialto.node.machine.rows.SkippingScan;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import io.rialto.node.main.NodeMain;
import io.rialto.node.main.ReplicaMachine;
import io.rialto.node.process.FailStop;
import io.rialto.node.repair.ProcessRestart;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.server.RaftServerRpcWithProxy;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.AwaitForSignal;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Which package of the node may import which, where the modules do not say so. */
class ArrowsTest {
  private static final String CUSTOM = "io.rialto.node.plugged";

  private static JavaClasses node;

  @BeforeAll
  static void read() {
    node =
        new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .withImportOption(location -> !location.contains("-tests.jar"))
            .importPackages("io.rialto.node");
  }

  @Test
  void tradingImportsTheJdkTheRuntimeAndTheMessagesOfItsCalls() {
    classes()
        .that()
        .resideInAPackage("io.rialto.node.machine..")
        .should()
        .onlyDependOnClassesThat(
            resideInAnyPackage(
                    "java..",
                    "io.rialto.node.machine..",
                    "io.rialto.proto.calls",
                    "io.rialto.proto.shape",
                    "com.google.protobuf")
                .or(belongToAnyOf(Contract.class, Messages.class)))
        .check(node);
  }

  @Test
  void theChassisKnowsNoMachine() {
    classes()
        .that()
        .resideInAPackage("io.rialto.node.machine.chassis")
        .should()
        .onlyDependOnClassesThat()
        .resideInAnyPackage(
            "java..", "io.rialto.node.machine.chassis", "io.rialto.node.machine.rows")
        .check(node);
  }

  @Test
  void raftStorageAndTheSequencerLieBelowTheApplication() {
    noClasses()
        .that()
        .resideInAnyPackage(
            "io.rialto.node.raft..",
            "io.rialto.node.store",
            "io.rialto.node.sequencer",
            "io.rialto.node.statemachine")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("io.rialto.node.application")
        .check(node);
  }

  @Test
  void raftStorageAndTheSequencerKnowNoQuoteAndNoAccount() {
    noClasses()
        .that()
        .resideInAnyPackage(
            "io.rialto.node.raft..", "io.rialto.node.store", "io.rialto.node.sequencer")
        .should()
        .dependOnClassesThat()
        .haveNameMatching("io.rialto.proto.*(Quote|Summary|RejectionDetail|OrderTerms).*")
        .orShould()
        .accessField(MachineMark.class, "BUILT_IN")
        .check(node);
  }

  @Test
  void noPackagesFormACycle() {
    slices().matching("io.rialto.(**)").should().beFreeOfCycles().check(node);
  }

  @Test
  void whatIsPluggedInKnowsNoConnectionAndNoEngine() {
    noClasses()
        .that()
        .resideInAPackage(CUSTOM)
        .and()
        .haveNameNotMatching(".*\\.(CustomApplication|PluggedAdapter|NoAccounts).*")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "io.rialto.node.raft..",
            "io.rialto.node.sequencer..",
            "io.rialto.node.ingress..",
            "io.grpc..")
        .check(node);
  }

  @Test
  void theStoreKnowsRowsAndTheAppliedMarkButNoTradingRule() {
    noClasses()
        .that()
        .resideInAPackage("io.rialto.node.store..")
        .should()
        .dependOnClassesThat(
            resideInAPackage("io.rialto.node.machine..")
                .and(
                    not(
                        belongToAnyOf(
                            Table.class,
                            StateReader.class,
                            MergedScan.class,
                            SkippingScan.class,
                            EmptyRanges.class,
                            KeyRange.class,
                            Changes.class,
                            AppliedMark.class))))
        .check(node);
  }

  @Test
  void theStoreImportsNothingOfTheNodeButTheMachine() {
    noClasses()
        .that()
        .resideInAPackage("io.rialto.node.store..")
        .should()
        .dependOnClassesThat(
            resideInAnyPackage("io.rialto.node..", "io.rialto.proto..")
                .and(not(resideInAnyPackage("io.rialto.node.store..", "io.rialto.node.machine.."))))
        .check(node);
  }

  @Test
  void raftImportsNeitherTheSequencerNorIngress() {
    noClasses()
        .that()
        .resideInAPackage("io.rialto.node.raft..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("io.rialto.node.sequencer..", "io.rialto.node.ingress..")
        .check(node);
  }

  @Test
  void theSequencerKnowsNoConnection() {
    noClasses()
        .that()
        .resideInAPackage("io.rialto.node.sequencer..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("io.rialto.node.ingress..", "io.grpc..")
        .check(node);
  }

  @Test
  void bootstrapKnowsNeitherRaftNorTheState() {
    noClasses()
        .that()
        .resideInAPackage("io.rialto.node.cluster.bootstrap")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "io.rialto.node.raft..",
            "io.rialto.node.machine..",
            "io.rialto.node.store",
            "io.rialto.node.ingress..")
        .check(node);
  }

  @Test
  void onlyTheProgramImportsItsMetrics() {
    noClasses()
        .that(not(resideInAnyPackage("io.rialto.node.lifecycle", "io.rialto.node.metrics..")))
        .should()
        .dependOnClassesThat()
        .resideInAPackage("io.rialto.node.metrics..")
        .check(node);
  }

  @Test
  void aRunningNodeImportsNoneOfTheOfflinePrograms() {
    String offline = "io.rialto.node.offline..";
    noClasses()
        .that(not(resideInAnyPackage(offline)))
        // A start tries a new jar on the stopped directory.
        .and(not(belongToAnyOf(StartChecks.class, StartException.class, ReplicaMachine.class)))
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(offline)
        .check(node);
  }

  /** Reads sources, to cover the tests of the modules that depend on this one too. */
  @Test
  void onlyNodeAssemblesAServingNode() throws IOException {
    List<String> assemblers = new ArrayList<>();
    for (String sources :
        List.of(
            "src",
            "../server/src",
            "../tools/src",
            "../../chaos/system-tests/src",
            "../../chaos/raft-search/src")) {
      try (Stream<Path> files = Files.walk(Path.of(sources))) {
        for (Path file : files.filter(path -> path.toString().endsWith(".java")).toList()) {
          String code = Files.readString(file);
          if (code.contains("new " + Ingress.class.getSimpleName() + "(")
              && (code.contains("RaftNode") || code.contains("InProcessCluster"))) {
            assemblers.add(file.getFileName().toString());
          }
        }
      }
    }
    assertThat(assemblers).containsExactly("Node.java");
  }

  @Test
  void onlyNodeMainHaltsOrRestartsTheProcess() {
    noClasses()
        .that(not(belongToAnyOf(NodeMain.class, ProcessRestart.class)))
        .should()
        .callMethod(FailStop.class, "process")
        .orShould()
        .dependOnClassesThat(belongToAnyOf(ProcessRestart.class))
        .check(node);
  }

  @Test
  void onlyRaftImportsTheEngine() {
    noClasses()
        .that(not(resideInAPackage("io.rialto.node.raft..")))
        .should()
        .dependOnClassesThat()
        .resideInAPackage("org.apache.ratis..")
        .check(node);
  }

  /** BaseStateMachine lies in an impl package, but is how Ratis is meant to be extended. */
  @Test
  void onlyOnePackageTouchesRatisInternals() {
    noClasses()
        .that(not(resideInAPackage("io.rialto.node.raft.ratis..")))
        .should()
        .dependOnClassesThat(
            resideInAnyPackage(
                    "org.apache.ratis..impl..",
                    "org.apache.ratis.grpc.server..",
                    "org.apache.ratis.server.leader..",
                    "org.apache.ratis.server.raftlog.segmented..",
                    "org.apache.ratis.thirdparty.io..")
                .or(
                    belongToAnyOf(
                        GrpcFactory.class,
                        RaftServerRpcWithProxy.class,
                        RaftStorageMetadata.class,
                        AwaitForSignal.class))
                .and(not(belongToAnyOf(BaseStateMachine.class))))
        .check(node);
  }

  @Test
  void onlyThatPackageUsesReflection() {
    noClasses()
        .that(not(resideInAPackage("io.rialto.node.raft.ratis")))
        .should()
        .dependOnClassesThat()
        .resideInAPackage("java.lang.reflect")
        .check(node);
  }

  @Test
  void onlyTheStoreImportsRocksDb() {
    noClasses()
        .that(not(resideInAPackage("io.rialto.node.store..")))
        .should()
        .dependOnClassesThat()
        .resideInAPackage("org.rocksdb..")
        .check(node);
  }

  @Test
  void theNodeImportsNoModuleButContractsMachinesCertificatesAndMetrics() {
    noClasses()
        .should()
        .dependOnClassesThat(
            resideInAPackage("io.rialto..")
                .and(
                    not(
                        resideInAnyPackage(
                            "io.rialto.node..",
                            "io.rialto.proto..",
                            "io.rialto.tls..",
                            "io.rialto.files..",
                            "io.rialto.net..",
                            "io.rialto.logging..",
                            "io.rialto.ratis..",
                            "io.rialto.machine..",
                            "io.rialto.metrics.."))))
        .check(node);
  }

  /** The exceptions store, raise or report the format. */
  @Test
  void codeAsksForAFeatureInsteadOfTheStorageFormat() {
    noClasses()
        .that()
        .haveNameNotMatching(
            ".*\\.(Rows|Feature|Chassis|Standing|Leaders|ClusterUpgrade|ClusterService"
                + "|StatusReport|History\\$Header"
                // These ask whether a node or a jar can run a format.
                + "|UpgradeCheck|TakeoverGate|MembershipService)")
        .should()
        .accessTargetWhere(
            describe(
                "it gives the number of a storage format",
                access ->
                    !access.getOriginOwner().equals(access.getTargetOwner())
                        && access
                            .getTargetOwner()
                            .getPackageName()
                            .equals(Feature.class.getPackageName())
                        && Set.of("form", "formOf", "rowForm").contains(access.getName())))
        .check(node);
  }
}
