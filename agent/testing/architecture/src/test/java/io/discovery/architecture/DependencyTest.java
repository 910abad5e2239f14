package io.discovery.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import java.util.Set;
import org.junit.jupiter.api.Test;

/** The dependencies that ARCHITECTURE.md allows, as far as the modules' POMs do not decide them. */
class DependencyTest {
  private static final String RUNTIME = "io.discovery.runtime..";

  private static final Set<String> MEANINGLESS_NAMES =
      Set.of(
          "util",
          "utils",
          "impl",
          "common",
          "manager",
          "managers",
          "helper",
          "helpers",
          "dto",
          "misc");

  @Test
  void raftDependsOnlyOnInvariantAndItsLogAlsoOnStorageFull() {
    dependsOnlyOn(ModuleClasses.RAFT, ModuleClasses.INVARIANT, RUNTIME);
    noClasses()
        .that(
            resideInAPackage(ModuleClasses.RAFT)
                .and(resideOutsideOfPackage(ModuleClasses.RAFT_LOG)))
        .should()
        .dependOnClassesThat(resideInAPackage(RUNTIME))
        .check(ModuleClasses.CLASSES);
    noClasses()
        .that(resideInAPackage(ModuleClasses.RAFT_LOG))
        .should()
        .dependOnClassesThat(resideInAPackage(RUNTIME).and(not(simpleName("StorageFull"))))
        .check(ModuleClasses.CLASSES);
  }

  @Test
  void retriesDependOnNoOtherPackage() {
    dependsOnlyOn(ModuleClasses.RETRY);
  }

  @Test
  void gossipDependsOnlyOnInvariant() {
    dependsOnlyOn(ModuleClasses.GOSSIP, ModuleClasses.INVARIANT);
  }

  @Test
  void catalogDependsOnlyOnInvariantAndShellWords() {
    dependsOnlyOn(ModuleClasses.CATALOG, ModuleClasses.INVARIANT, "io.discovery.document.shell");
  }

  @Test
  void documentsDependOnNoOtherModule() {
    dependsOnlyOn(ModuleClasses.DOCUMENT);
  }

  @Test
  void localStateDependsOnlyOnTheCatalogDocumentsAndRetries() {
    dependsOnlyOn(
        ModuleClasses.LOCALSTATE,
        ModuleClasses.CATALOG,
        ModuleClasses.DOCUMENT,
        ModuleClasses.RETRY);
  }

  @Test
  void dnsDependsOnlyOnTheCatalog() {
    dependsOnlyOn(ModuleClasses.DNS, ModuleClasses.CATALOG);
  }

  @Test
  void aclDependsOnlyOnTheCatalog() {
    dependsOnlyOn(ModuleClasses.ACL, ModuleClasses.CATALOG);
  }

  @Test
  void replicatedPartsDependOnlyOnTheCatalogAclsAndTheirMessages() {
    dependsOnlyOn(
        ModuleClasses.PARTS,
        ModuleClasses.CATALOG,
        ModuleClasses.ACL,
        ModuleClasses.INVARIANT,
        "io.discovery.*.wire..",
        "io.discovery.document.shell");
  }

  @Test
  void theCoreOfNotificationsDependsOnlyOnTheCatalogRetriesAndTexts() {
    dependsOnlyOn(
        ModuleClasses.NOTIFY,
        ModuleClasses.PARTS,
        ModuleClasses.CATALOG,
        ModuleClasses.RETRY,
        "io.discovery.document.shell",
        "io.discovery.document.text");
  }

  @Test
  void theCoreOfTurnsDependsOnlyOnTheCatalog() {
    dependsOnlyOn(ModuleClasses.ROLLING, ModuleClasses.PARTS, ModuleClasses.CATALOG);
  }

  @Test
  void theCoreOfExternalChecksDependsOnlyOnTheCatalogAndTheLocalState() {
    dependsOnlyOn(
        ModuleClasses.EXTERNAL,
        ModuleClasses.PARTS,
        ModuleClasses.CATALOG,
        ModuleClasses.LOCALSTATE);
  }

  @Test
  void federationDependsOnlyOnTheCatalog() {
    dependsOnlyOn(ModuleClasses.FEDERATION, ModuleClasses.CATALOG);
  }

  @Test
  void historyDependsOnNoOtherModule() {
    dependsOnlyOn(ModuleClasses.HISTORY);
  }

  @Test
  void theSimulatorDependsOnlyOnCoresTheServersShellAndHistory() {
    dependsOnlyOn(
        ModuleClasses.SIMULATOR,
        RUNTIME,
        "io.discovery.rpc..",
        "io.discovery.backend..",
        "io.discovery.server..",
        ModuleClasses.RAFT,
        ModuleClasses.LOCALSTATE,
        ModuleClasses.DOCUMENT,
        ModuleClasses.CATALOG,
        ModuleClasses.FEDERATION,
        ModuleClasses.PARTS,
        ModuleClasses.WORLD,
        ModuleClasses.HISTORY);
  }

  @Test
  void theProductDoesNotDependOnTheSimulator() {
    noClasses()
        .that()
        .resideOutsideOfPackage(ModuleClasses.SIMULATOR)
        .should()
        .dependOnClassesThat()
        .resideInAPackage(ModuleClasses.SIMULATOR)
        .check(ModuleClasses.CLASSES);
  }

  /** These classes are not in the runtime image. */
  @Test
  void onlyItsOwnModuleRefersToJGit() {
    noClasses()
        .that()
        .resideOutsideOfPackage("io.discovery.jgit..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("io.discovery.jgit..", "org.eclipse.jgit..", "org.apache.sshd..")
        .check(ModuleClasses.CLASSES);
  }

  @Test
  void noOtherModuleDependsOnTheCli() {
    noClasses()
        .that()
        .resideOutsideOfPackage(ModuleClasses.CLI)
        .should()
        .dependOnClassesThat()
        .resideInAPackage(ModuleClasses.CLI)
        .check(ModuleClasses.CLASSES);
  }

  @Test
  void theSubpackagesOfAModuleHaveNoCycles() {
    slices()
        .matching("io.discovery.(*).(*)..")
        .should()
        .beFreeOfCycles()
        .check(ModuleClasses.CLASSES);
  }

  /**
   * In the modules that are left out, a subpackage shares types with the main package that uses it.
   */
  @Test
  void aMainPackageHasNoCycleWithItsSubpackages() {
    String[] leftOut = {
      ModuleClasses.RAFT, ModuleClasses.GOSSIP, ModuleClasses.SIMULATOR, "io.discovery.agent.."
    };
    slices()
        .matching("io.discovery.(**)")
        .should()
        .beFreeOfCycles()
        .check(ModuleClasses.CLASSES.that(not(resideInAnyPackage(leftOut))));
  }

  /** Maven does not see a cycle between two of them that share a module. */
  @Test
  void theMainPackagesHaveNoCycles() {
    slices().matching("io.discovery.(*)..").should().beFreeOfCycles().check(ModuleClasses.CLASSES);
  }

  @Test
  void packagesAreNamedAfterTheirPurpose() {
    noClasses()
        .should()
        .resideInAnyPackage(
            MEANINGLESS_NAMES.stream().map(kind -> ".." + kind + "..").toArray(String[]::new))
        .check(ModuleClasses.CLASSES);
  }

  private static void dependsOnlyOn(String module, String... others) {
    String[] allowed = new String[others.length + 1];
    allowed[0] = module;
    System.arraycopy(others, 0, allowed, 1, others.length);
    classes()
        .that()
        .resideInAPackage(module)
        .should()
        .onlyDependOnClassesThat(
            resideInAnyPackage(allowed).or(resideOutsideOfPackage("io.discovery..")))
        .check(ModuleClasses.CLASSES);
  }
}
