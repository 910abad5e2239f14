package io.discovery.localstate;

import io.discovery.catalog.refusal.RefusalCode;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.Service;
import io.discovery.localstate.definition.CheckKind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What this agent knows about the services with one name, for explanations why they are answered or
 * not. Ages are in nanoseconds.
 *
 * @param declared instances that are declared here, sorted by id
 * @param gone instances that were removed recently, the latest first
 * @param strays checks on this node that may be meant for a declared instance
 */
public record ServiceReport(List<Declared> declared, List<Gone> gone, List<Stray> strays) {
  /** An unknown age: the event was before the start of the agent, or never happened. */
  public static final long UNKNOWN = -1;

  public ServiceReport {
    declared = List.copyOf(declared);
    gone = List.copyOf(gone);
    strays = List.copyOf(strays);
  }

  /** A report without stray checks. */
  public ServiceReport(List<Declared> declared, List<Gone> gone) {
    this(declared, gone, List.of());
  }

  /** A check in a file that does not run, because no service has its {@code service_id}. */
  public record Stray(String checkId, String serviceId, String file) {
    /** What is wrong. */
    public String text() {
      return "the check %s in %s does not run, because no service on its node has the id \"%s\""
          .formatted(checkId, file, serviceId);
    }

    /** What to do. */
    public String remedy() {
      return "correct its service_id, or register that service";
    }
  }

  /**
   * A declared instance.
   *
   * @param service with its current weights
   * @param syncStatus its progress towards the catalog
   * @param problem why it cannot be registered, if it is {@link SyncStatus#KEPT}, or why its change
   *     or that of a check is refused; else empty
   * @param refusal null unless the problem is a refusal
   * @param checks all checks that affect it: its own, those of the node, and those that the agent
   *     created
   */
  public record Declared(
      Service service,
      Owner owner,
      SyncStatus syncStatus,
      String problem,
      @Nullable RefusalCode refusal,
      List<Measured> checks) {
    public Declared {
      checks = List.copyOf(checks);
    }

    /** Whether the problem is the refusal by a reservation. */
    public boolean reserved() {
      return refusal == RefusalCode.NAME_RESERVED;
    }
  }

  /** The progress of an instance towards the catalog. */
  public enum SyncStatus {
    /** The instance is in the catalog. */
    REGISTERED,
    /** The instance is new and waits briefly for a check that may follow in another file. */
    SETTLING,
    /** The instance is being registered. */
    IN_PROGRESS,
    /** The catalog cannot be reached or refuses the instance. */
    KEPT
  }

  /**
   * A check with its age.
   *
   * @param kind null for checks that the agent created itself
   * @param file that declares it; empty if none does
   * @param unchanged how long the check has had this status
   * @param inherited whether it had the status before the agent started, so for longer than {@code
   *     unchanged}
   * @param sinceResult how long ago the last result arrived
   * @param flapping whether its status changes frequently
   * @param starting whether a critical status is no failure yet: the check has no result, or none
   *     that is good since a recent boot
   */
  public record Measured(
      Check check,
      @Nullable CheckKind kind,
      String file,
      long unchanged,
      boolean inherited,
      long sinceResult,
      boolean flapping,
      boolean starting) {
    /** A check of which only the status is known. */
    public static Measured unknown(Check check, String file) {
      return new Measured(check, null, file, UNKNOWN, false, UNKNOWN, false, false);
    }
  }

  /**
   * An instance that is no longer declared.
   *
   * @param owner the source that declared it
   * @param overridden whether it was removed although its file still declares it
   * @param failedCheck the critical check that has removed it from such a file; else empty
   */
  public record Gone(
      Service service, Owner owner, boolean overridden, String failedCheck, long age) {}
}
