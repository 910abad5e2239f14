package io.discovery.architecture;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;

/** The compiled classes of all modules, without tests. */
final class ModuleClasses {
  static final String RAFT = "io.discovery.raft..";
  static final String GOSSIP = "io.discovery.gossip..";
  static final String CATALOG = "io.discovery.catalog..";
  static final String ACCESS = "io.discovery.access..";
  static final String LOCAL = "io.discovery.local..";
  static final String DNS = "io.discovery.dns..";
  static final String FEDERATION = "io.discovery.federation..";
  static final String NOTIFY = "io.discovery.notify..";
  static final String AGENT = "io.discovery.agent..";
  static final String CLI = "io.discovery.cli..";
  static final String HISTORY = "io.discovery.history..";
  static final String SIMULATOR = "io.discovery.simulator..";

  static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          .importPackages(
              "io.discovery.raft",
              "io.discovery.gossip",
              "io.discovery.catalog",
              "io.discovery.access",
              "io.discovery.local",
              "io.discovery.dns",
              "io.discovery.federation",
              "io.discovery.notify",
              "io.discovery.agent",
              "io.discovery.cli",
              "io.discovery.history",
              "io.discovery.simulator");

  private ModuleClasses() {}
}
