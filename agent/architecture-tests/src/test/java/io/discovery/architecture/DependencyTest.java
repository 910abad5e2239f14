package io.discovery.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The allowed dependencies between modules: {@code cli → agent → {local, dns} → catalog}, {@code
 * agent → {raft, gossip}} and {@code simulator → {raft, local, catalog, history}}.
 */
class DependencyTest {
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
  void raftDependsOnNoOtherModule() {
    dependsOnlyOn(ModuleClasses.RAFT);
  }

  @Test
  void gossipDependsOnNoOtherModule() {
    dependsOnlyOn(ModuleClasses.GOSSIP);
  }

  @Test
  void catalogDependsOnNoOtherModule() {
    dependsOnlyOn(ModuleClasses.CATALOG);
  }

  @Test
  void localDependsOnlyOnTheCatalog() {
    dependsOnlyOn(ModuleClasses.LOCAL, ModuleClasses.CATALOG);
  }

  @Test
  void dnsDependsOnlyOnTheCatalog() {
    dependsOnlyOn(ModuleClasses.DNS, ModuleClasses.CATALOG);
  }

  @Test
  void accessDependsOnlyOnTheCatalog() {
    dependsOnlyOn(ModuleClasses.ACCESS, ModuleClasses.CATALOG);
  }

  @Test
  void notifyDependsOnlyOnTheCatalog() {
    dependsOnlyOn(ModuleClasses.NOTIFY, ModuleClasses.CATALOG);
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
  void theSimulatorDependsOnlyOnCoresAndHistory() {
    dependsOnlyOn(
        ModuleClasses.SIMULATOR,
        ModuleClasses.RAFT,
        ModuleClasses.LOCAL,
        ModuleClasses.CATALOG,
        ModuleClasses.FEDERATION,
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
        .resideOutsideOfPackage("io.discovery.agent.jgit..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("io.discovery.agent.jgit..", "org.eclipse.jgit..", "org.apache.sshd..")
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

  @ParameterizedTest
  @ValueSource(
      strings = {
        "io.discovery.agent.(*)..",
        "io.discovery.local.(*)..",
        "io.discovery.dns.(*)..",
        "io.discovery.raft.(*)..",
        "io.discovery.gossip.(*)..",
        "io.discovery.catalog.(*)..",
        "io.discovery.cli.(*)..",
        "io.discovery.simulator.(*).."
      })
  void packagesOfAModuleHaveNoCycles(String packages) {
    slices()
        .matching(packages)
        .should()
        .beFreeOfCycles()
        .allowEmptyShould(true)
        .check(ModuleClasses.CLASSES);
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
