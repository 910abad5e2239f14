package io.discovery.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.apply.Apply;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Only {@link Apply} changes the catalog. The steps that it takes are public because they are in
 * several packages, so the compiler does not keep other modules from calling them.
 */
class CatalogChangesTest {
  /** The codecs of whole entries and snapshots, and of the results of transactions, are for all. */
  private static final String INTERNAL =
      "io\\.discovery\\.catalog\\.[a-z]+\\.((?!Command|Snapshot|Transaction)\\w+Codec.*|RegistryChange|SessionChange)";

  @Test
  void otherModulesGetAChangedSnapshotOnlyFromApply() {
    noClasses()
        .that()
        .resideOutsideOfPackages(ModuleClasses.CATALOG, ModuleClasses.PARTS)
        .should()
        .callMethodWhere(describe("it is a step of Apply", call -> isStep(call.getTarget())))
        .check(ModuleClasses.CLASSES);
  }

  @Test
  void otherModulesDoNotUseTheCodecsOrMutableChangesOfTheCore() {
    noClasses()
        .that()
        .resideOutsideOfPackages(ModuleClasses.CATALOG, ModuleClasses.PARTS)
        .should()
        .dependOnClassesThat()
        .haveNameMatching(INTERNAL)
        .check(ModuleClasses.CLASSES);
  }

  @Test
  void theStepsDoNotCallBackIntoApply() {
    noClasses()
        .that()
        .resideInAnyPackage(ModuleClasses.CATALOG, ModuleClasses.PARTS)
        .and()
        .doNotBelongToAnyOf(Apply.class)
        .should()
        .dependOnClassesThat()
        .belongToAnyOf(Apply.class)
        .because("Apply calls its steps; what several of them need belongs in a class of its own")
        .check(ModuleClasses.CLASSES);
  }

  private static boolean isStep(CodeUnitAccessTarget method) {
    if (method.getOwner().isEquivalentTo(Snapshot.class)) {
      return Set.of("at", "with").contains(method.getName());
    }
    boolean isEntry =
        method.getOwner().isEquivalentTo(Apply.class) && method.getName().equals("apply");
    return !isEntry
        && resideInAnyPackage(ModuleClasses.CATALOG, ModuleClasses.PARTS).test(method.getOwner())
        && method.getRawReturnType().isEquivalentTo(ApplyResult.class);
  }
}
