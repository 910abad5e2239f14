package io.discovery.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;

/** The compiled classes of the product and the simulator, without tests. */
final class ModuleClasses {
  static final String INVARIANT = "io.discovery.invariant..";
  static final String RETRY = "io.discovery.runtime.retry..";
  static final String RAFT = "io.discovery.raft..";
  static final String RAFT_LOG = "io.discovery.raft.log..";
  static final String GOSSIP = "io.discovery.gossip..";
  static final String CATALOG = "io.discovery.catalog..";
  static final String ACL = "io.discovery.acl..";
  static final String LOCALSTATE = "io.discovery.localstate..";
  static final String DOCUMENT = "io.discovery.document..";
  static final String DNS = "io.discovery.dns..";
  static final String FEDERATION = "io.discovery.federation..";
  static final String NOTIFY = "io.discovery.notify.core..";
  static final String ROLLING = "io.discovery.rolling.core..";
  static final String TIMELINE = "io.discovery.timeline.core..";
  static final String EXTERNAL = "io.discovery.external.core..";
  static final String PARTS = "io.discovery.*.part..";
  static final String CLI = "io.discovery.cli..";
  static final String HISTORY = "io.discovery.history..";
  static final String WORLD = "io.discovery.world..";
  static final String SIMULATOR = "io.discovery.simulator..";

  static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          .importPackages("io.discovery")
          .that(
              resideOutsideOfPackages(
                  "io.discovery.progress..",
                  "io.discovery.freeports..",
                  "io.discovery.fixtures.."));

  private ModuleClasses() {}
}
