package io.discovery.catalog;

import io.discovery.catalog.external.ExternalService;
import io.discovery.catalog.external.ExternalState;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import java.util.List;

/** The commands that change {@link ExternalState}. */
public interface ExternalCommands {
  /**
   * Changes what one server declares. A new or changed declaration takes effect at once, and
   * servers with older files do not undo it. A service goes when no server declares it.
   *
   * @param withdrawn keys
   */
  record Declare(String server, List<ExternalService> changed, List<String> withdrawn)
      implements Command.External {
    public Declare {
      changed = List.copyOf(changed);
      withdrawn = List.copyOf(withdrawn);
    }

    public boolean isEmpty() {
      return changed.isEmpty() && withdrawn.isEmpty();
    }
  }

  /**
   * The machines of one service, by folded name.
   *
   * @param runner empty if no machine can run the checks; those that pass then warn
   * @param confirmer repeats a check while the runner finds it critical; may be empty
   */
  record Assignment(String key, String runner, String confirmer) {}

  /** Sets who runs the checks, and registers the services again if they are missing. */
  record Assign(List<Assignment> assignments) implements Command.External {
    public Assign {
      assignments = List.copyOf(assignments);
    }
  }

  /** A result for a check of the service with that key. */
  record Finding(String key, String checkId, CheckStatus status, String output) {}

  /**
   * Stores results. It conflicts unless the runner still has that version, so no result counts that
   * was delayed, or that comes from a machine whose checks have moved.
   */
  record Report(String runner, long version, List<Finding> findings) implements Command.External {
    public Report {
      findings = List.copyOf(findings);
    }
  }

  /**
   * Begins a maintenance or a drain.
   *
   * @param check represents it in the catalog
   * @param weight counts if the check has the type {@link Check#WEIGHT}
   * @param until ms since the epoch; {@link Long#MAX_VALUE} for no end
   */
  record Intervene(String node, Check check, int weight, long until) implements Command.External {
    public String key() {
      return ExternalService.key(node, check.id());
    }
  }

  /**
   * Ends one, if it exists.
   *
   * @param until only one that ends at this time or earlier
   */
  record EndIntervention(String node, String checkId, long until) implements Command.External {}
}
