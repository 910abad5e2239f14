package io.discovery.localstate.intervention;

import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Service;
import io.discovery.document.text.Phrases;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A temporary decision of an operator about a node or service. It survives restarts of the agent
 * and expires at its end time, if it has one.
 *
 * @param key target and kind; a newer intervention with the same key replaces this one
 * @param weight for {@link Kind#WEIGHT}: the SRV weight, where 0 excludes the instance from
 *     answers; otherwise 0
 * @param reason free text for other operators, or empty
 * @param author name of the operator, or empty
 * @param since start, in milliseconds since 1970
 * @param until end, in milliseconds since 1970; {@link #NO_EXPIRY} if it lasts until an operator
 *     ends it
 */
public record Intervention(
    Key key, int weight, String reason, String author, long since, long until) {
  /** The intervention has no end time. */
  public static final long NO_EXPIRY = Long.MAX_VALUE;

  /** The kinds of interventions. */
  public enum Kind {
    /** The node or service is excluded from DNS and has a critical check. */
    MAINTENANCE(Check.SERVICE_MAINTENANCE),
    /** The instance has another weight than in its definition; its checks are unaffected. */
    WEIGHT("_service_weight:");

    private final String prefix;

    Kind(String prefix) {
      this.prefix = prefix;
    }
  }

  /**
   * The kind of an intervention and its target: a service instance or the node.
   *
   * @param serviceId empty for the whole node, for which only maintenance is possible
   */
  public record Key(Kind kind, String serviceId) {
    private static final String OF_NODE = Check.NODE_MAINTENANCE;

    /** Why definitions must not use ids as in {@link #checkId}, and the remedy. */
    public static final String RESERVED =
        "the id _node_maintenance and ids that begin with \"_service_maintenance:\" or"
            + " \"_service_weight:\" are reserved for the agent; choose another id";

    /** Id of the check that represents the intervention in the catalog. */
    public String checkId() {
      return serviceId.isEmpty() ? OF_NODE : kind.prefix + serviceId;
    }

    /** The key that belongs to the check id; null if the check represents no intervention. */
    public static @Nullable Key ofCheck(String checkId) {
      if (checkId.equals(OF_NODE)) {
        return new Key(Kind.MAINTENANCE, "");
      }
      for (Kind kind : Kind.values()) {
        if (checkId.startsWith(kind.prefix)) {
          return new Key(kind, checkId.substring(kind.prefix.length()));
        }
      }
      return null;
    }
  }

  /**
   * The check that represents it in the catalog.
   *
   * @param service null for the node
   */
  public Check check(@Nullable Service service) {
    return switch (key.kind()) {
      case MAINTENANCE ->
          check(
              service,
              key.serviceId().isEmpty() ? "Node Maintenance Mode" : "Service Maintenance Mode",
              CheckStatus.CRITICAL,
              "under maintenance " + authorAndExpiry(),
              Check.MAINTENANCE);
      case WEIGHT ->
          check(
              service,
              "Service Weight",
              CheckStatus.PASSING,
              (weight == 0 ? "drained " : "weight " + weight + " ") + authorAndExpiry(),
              Check.WEIGHT);
    };
  }

  private Check check(
      @Nullable Service service, String name, CheckStatus status, String output, String type) {
    return new Check(
            key.checkId(),
            name,
            status,
            reason.isEmpty() ? "no reason given" : reason,
            output,
            key.serviceId(),
            service == null ? "" : service.name(),
            service == null ? List.of() : service.tags(),
            type,
            0)
        .withDecision(new Check.Decision(author, until, key.kind() == Kind.WEIGHT && weight == 0));
  }

  /** Author and end: {@code by alice until 2026-12-17T14:30:00Z}. */
  public String authorAndExpiry() {
    String by = author.isEmpty() ? "" : "by " + author + " ";
    return by + (until == NO_EXPIRY ? "until it is ended" : "until " + Phrases.time(until));
  }
}
