package io.discovery.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import io.discovery.runtime.Scheduler;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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

  private static final Pattern OF_HOST =
      Pattern.compile(
          "java\\.lang\\.System\\.(nanoTime|currentTimeMillis)|io\\.vertx\\..*"
              + "|.*\\.CompletableFuture\\.(orTimeout|completeOnTimeout)|.*\\.runtime\\.Threads\\..*");

  /** Classes that create the parts of the agent, of a feature or of a module. */
  private static final Pattern WIRING =
      Pattern.compile(
          "io\\.discovery\\.(agent|runtime)\\.\\w+|.*Feature"
              + "|.*\\.(ServerCluster|Gossip|DnsServer|(Client|Server)Datacenters|RemoteDatacenter)");

  /** Shells that choose their scheduler themselves. This list must not grow. */
  private static final Set<String> WITH_OWN_CLOCK =
      Set.of(
          "AutopilotLoop",
          "BootstrapLoop",
          "ConfigDirectories",
          "Consensus",
          "DeclarationSync",
          "KeyRotationLoop",
          "LeaderTask",
          "LocalLoop",
          "Mailer",
          "NotifyLoop",
          "PuppetRuns",
          "QueuedHandler",
          "ReplicatedCatalog",
          "RiskMonitor",
          "ServerRisks",
          "ServiceManager",
          "TrialLoop",
          "ZoneNotifier");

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

  @Test
  void onlyWiringNamesTheSystemScheduler() {
    Set<String> users =
        ModuleClasses.CLASSES.get(Scheduler.class).getField("SYSTEM").getAccessesToSelf().stream()
            .map(access -> access.getOriginOwner().getName().replaceAll("\\$.*", ""))
            .filter(name -> !WIRING.matcher(name).matches())
            .map(name -> name.substring(name.lastIndexOf('.') + 1))
            .filter(name -> !WITH_OWN_CLOCK.contains(name))
            .collect(Collectors.toSet());

    assertEquals(Set.of(), users, "take a Scheduler in the constructor");
  }

  @Test
  void aClientAgentAndItsSubscriptionsRunOnVirtualTime() {
    noClasses()
        .that()
        .resideInAnyPackage(
            "io.discovery.client..",
            "io.discovery.backend.topics..",
            "io.discovery.backend.clientrpc..")
        .should()
        .accessTargetWhere(
            DescribedPredicate.describe("the host's time or threads", RuntimeTest::usesTheHost))
        .because("the simulator runs them on its own Scheduler")
        .check(ModuleClasses.CLASSES);
  }

  private static boolean usesTheHost(JavaAccess<?> access) {
    return OF_HOST.matcher(access.getTargetOwner().getName() + "." + access.getName()).matches();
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
