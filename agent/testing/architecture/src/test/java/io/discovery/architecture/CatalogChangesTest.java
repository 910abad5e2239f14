package io.discovery.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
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
  private static final String OF_A_PART = "io\\.discovery\\.catalog\\.[a-z]+\\.";

  @Test
  void otherModulesGetAChangedSnapshotOnlyFromApply() {
    noClasses()
        .that()
        .resideOutsideOfPackage(ModuleClasses.CATALOG)
        .should()
        .callMethodWhere(describe("it is a step of Apply", call -> isStep(call.getTarget())))
        .check(ModuleClasses.CLASSES);
  }

  @Test
  void otherModulesDoNotUseTheCodecsOrMutableChangesOfTheParts() {
    noClasses()
        .that()
        .resideOutsideOfPackage(ModuleClasses.CATALOG)
        .should()
        .dependOnClassesThat()
        .haveNameMatching(OF_A_PART + "(\\w+Codec.*|RegistryChange|SessionChange)")
        .check(ModuleClasses.CLASSES);
  }

  @Test
  void theStepsDoNotCallBackIntoApply() {
    noClasses()
        .that()
        .resideInAPackage(ModuleClasses.CATALOG)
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
        && method.getOwner().getPackageName().startsWith(Apply.class.getPackageName())
        && method.getRawReturnType().isEquivalentTo(ApplyResult.class);
  }
}
