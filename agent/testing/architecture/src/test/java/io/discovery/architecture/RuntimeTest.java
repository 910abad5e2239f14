package io.discovery.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import java.util.concurrent.Executor;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Only the module {@code runtime} creates threads, executors and timers. */
class RuntimeTest {
  /** Constructors and methods, as owner.name. */
  private static final Pattern CREATES =
      Pattern.compile(
          "java\\.lang\\.Thread\\.(<init>|ofPlatform|ofVirtual|startVirtualThread)"
              + "|java\\.util\\.Timer\\..*"
              + "|java\\.util\\.concurrent\\.(Executors\\..*|ForkJoinPool\\..*"
              + "|\\w*ThreadPoolExecutor\\.<init>|CompletableFuture\\.delayedExecutor)");

  @Test
  void noOtherModuleCreatesThreads() {
    noClasses()
        .that()
        .resideOutsideOfPackages("io.discovery.runtime..", "io.discovery.progress..")
        .should()
        .accessTargetWhere(DescribedPredicate.describe("a new thread", RuntimeTest::creates))
        .because("Loop, Scheduler and Threads of io.discovery.runtime do that")
        .check(ModuleClasses.CLASSES);
  }

  private static boolean creates(JavaAccess<?> access) {
    return access.getTarget() instanceof CodeUnitAccessTarget target
        && (CREATES.matcher(target.getOwner().getName() + "." + target.getName()).matches()
            || usesTheCommonPool(target));
  }

  private static boolean usesTheCommonPool(CodeUnitAccessTarget target) {
    return target.getOwner().getName().startsWith("java.util.concurrent.Complet")
        && target.getName().endsWith("Async")
        && target.getRawParameterTypes().stream()
            .noneMatch(each -> each.isEquivalentTo(Executor.class));
  }
}
