package io.discovery.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitCallTarget;
import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.syntax.elements.GivenClassesConjunction;
import java.io.RandomAccessFile;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/**
 * A core depends only on its inputs: it uses no clock, thread, randomness, file or socket. This
 * makes it possible to simulate a whole cluster in one thread and to repeat a failure from its
 * seed.
 */
class DeterministicCoreTest {
  private static final String[] CORES = {
    ModuleClasses.INVARIANT,
    ModuleClasses.RETRY,
    ModuleClasses.RAFT,
    ModuleClasses.GOSSIP,
    ModuleClasses.CATALOG,
    ModuleClasses.LOCALSTATE,
    ModuleClasses.DOCUMENT,
    ModuleClasses.DNS,
    ModuleClasses.ACL,
    ModuleClasses.FEDERATION,
    ModuleClasses.NOTIFY,
    ModuleClasses.ROLLING,
    ModuleClasses.EXTERNAL,
    ModuleClasses.TIMELINE,
    ModuleClasses.PARTS,
    ModuleClasses.HISTORY,
    ModuleClasses.WORLD,
    ModuleClasses.SIMULATOR
  };

  /**
   * The only interface that is implemented in the package of its core: the log on disk, with its
   * files and its thread.
   */
  private static final String LOG_ON_DISK = ModuleClasses.RAFT_LOG;

  /**
   * Methods that read a clock, start a thread, return random values or use the network, as
   * owner.method.
   */
  private static final Set<String> FORBIDDEN_CALLS =
      Set.of(
          "java.lang.System.nanoTime",
          "java.lang.System.currentTimeMillis",
          "java.lang.System.getenv",
          "java.lang.System.getProperty",
          "java.lang.Math.random",
          "org.xbill.DNS.Message.newQuery",
          "java.util.UUID.randomUUID",
          "java.util.concurrent.CompletableFuture.supplyAsync",
          "java.util.concurrent.CompletableFuture.runAsync",
          "java.util.stream.Stream.parallel",
          "java.util.Collection.parallelStream",
          "java.net.InetAddress.getByName",
          "java.net.InetAddress.getAllByName",
          "java.net.InetAddress.getLocalHost",
          "java.net.InetAddress.getHostName",
          "java.net.InetAddress.getCanonicalHostName");

  /** Types that are a clock, a thread, a lock or a source of randomness. */
  private static final Set<String> FORBIDDEN_TYPES =
      Set.of(
          "java.lang.Thread",
          "java.lang.Runtime",
          "java.lang.Process",
          "java.lang.ProcessBuilder",
          "java.lang.ProcessHandle",
          "java.time.InstantSource",
          "java.util.Timer",
          "java.util.concurrent.ThreadLocalRandom",
          "java.security.SecureRandom",
          "org.xbill.DNS.Lookup",
          "org.xbill.DNS.Resolver",
          "org.xbill.DNS.SimpleResolver",
          "org.xbill.DNS.ExtendedResolver");

  @Test
  void coresUseNoSocketsOrVertx() {
    cores()
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("io.vertx..", "io.netty..", "java.net.http..", "javax.net..", "sun..")
        .orShould()
        .dependOnClassesThat(
            named(
                "sockets",
                type ->
                    type.getPackageName().equals("java.net") && type.getName().contains("Socket")))
        .check(ModuleClasses.CLASSES);
  }

  @Test
  void coresUseNoFiles() {
    coresWithoutTheLog()
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("java.nio.file..", "java.nio.channels..")
        .orShould()
        .dependOnClassesThat(named("files", DeterministicCoreTest::isFile))
        .check(ModuleClasses.CLASSES);
  }

  @Test
  void coresUseNoClockThreadOrRandomness() {
    coresWithoutTheLog()
        .should()
        .dependOnClassesThat(
            named("clocks, threads, sources of randomness", DeterministicCoreTest::isForbiddenType))
        .orShould()
        .callCodeUnitWhere(
            new DescribedPredicate<JavaCall<?>>("values that must be parameters") {
              @Override
              public boolean test(JavaCall<?> call) {
                return isForbiddenCall(call.getTarget());
              }
            })
        .check(ModuleClasses.CLASSES);
  }

  @Test
  void onlyTheCliWritesToTheTerminalAndExits() {
    noClasses()
        .that()
        .resideOutsideOfPackage(ModuleClasses.CLI)
        .should()
        .accessField(System.class, "out")
        .orShould()
        .accessField(System.class, "err")
        .orShould()
        .callMethod(System.class, "exit", int.class)
        .orShould()
        .callMethod(Runtime.class, "halt", int.class)
        .orShould()
        .callMethod(Throwable.class, "printStackTrace")
        .check(ModuleClasses.CLASSES);
  }

  private static GivenClassesConjunction cores() {
    return noClasses().that().resideInAnyPackage(CORES);
  }

  private static GivenClassesConjunction coresWithoutTheLog() {
    return cores().and().resideOutsideOfPackage(LOG_ON_DISK);
  }

  private static boolean isFile(JavaClass type) {
    return type.getPackageName().equals("java.io")
        && (type.getSimpleName().startsWith("File") || type.isEquivalentTo(RandomAccessFile.class));
  }

  private static boolean isForbiddenType(JavaClass type) {
    String name = type.getName();
    return FORBIDDEN_TYPES.contains(name)
        || name.startsWith("java.util.concurrent.locks.")
        || (name.startsWith("java.util.concurrent.") && name.contains("Execut"))
        || name.startsWith("java.util.concurrent.ForkJoin");
  }

  private static boolean isForbiddenCall(CodeUnitCallTarget target) {
    String owner = target.getOwner().getName();
    boolean now = owner.startsWith("java.time.") && target.getName().equals("now");
    boolean clock = owner.equals("java.time.Clock") && !target.getName().equals("fixed");
    boolean unseeded =
        owner.matches("java\\.util\\.(Splittable)?Random")
            && target.getName().equals("<init>")
            && target.getRawParameterTypes().isEmpty();
    return now || clock || unseeded || FORBIDDEN_CALLS.contains(owner + "." + target.getName());
  }

  private static DescribedPredicate<JavaClass> named(String what, Predicate<JavaClass> which) {
    return DescribedPredicate.describe(what, which);
  }
}
