package io.discovery.catalog.registry;

import io.discovery.catalog.refusal.ReleasedTexts;
import io.discovery.catalog.values.Versioned;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Marks the entries that the leader copies from Consul's catalog. Each such service has one
 * additional check, the marker, and so has each node that only Consul knows. The marker carries
 * what Consul says about the node, and since when the copy is out of date. Because markers are
 * ordinary checks, they reach client agents, snapshots and the next leader without further state.
 */
public final class Mirrored {
  /** Type of a marker. No check of an agent has it. */
  public static final String TYPE = "mirror";

  /** Key of the meta by which clients select mirrored nodes and services. */
  public static final String SOURCE = "source";

  private static final String ID = "consulMirror";
  private static final String OF_CATALOG = "Mirrored from Consul's catalog";

  private Mirrored() {}

  /** The id of the marker of a service; with an empty id, that of the node. */
  public static String markerId(String serviceId) {
    return serviceId.isEmpty() ? ID : ID + ":" + serviceId;
  }

  /**
   * Creates the marker of an entry that is up to date.
   *
   * @param ofAgent whether the node has a Consul agent
   */
  public static Check marker(String serviceId, boolean ofAgent, CheckStatus status, String output) {
    return new Check(
        markerId(serviceId),
        ofAgent ? ReleasedTexts.MIRRORED_AGENT : OF_CATALOG,
        status,
        "",
        output,
        serviceId,
        "",
        List.of(),
        TYPE,
        Check.NO_DEFINITION);
  }

  public static boolean isMarker(Check check) {
    return check.type().equals(TYPE) && check.id().equals(markerId(check.serviceId()));
  }

  /** The marker of a service, or with an empty id that of the node; null if there is none. */
  public static @Nullable Versioned<Check> markerOn(@Nullable NodeEntry node, String serviceId) {
    Versioned<Check> found = node == null ? null : node.checks().get(markerId(serviceId));
    return found != null && isMarker(found.value()) ? found : null;
  }

  /** Whether the node of this marker had a Consul agent. */
  public static boolean isOfAgent(Check marker) {
    return ReleasedTexts.isMirroredAgent(marker.name());
  }

  /**
   * The same marker for an entry that is out of date.
   *
   * @param since when Consul was last read, ms since the epoch
   */
  public static Check outdated(Check marker, long since) {
    return new Check(
        marker.id(),
        marker.name(),
        marker.status(),
        ReleasedTexts.NOT_UPDATED + Instant.ofEpochSecond(since / 1000),
        marker.output(),
        marker.serviceId(),
        marker.serviceName(),
        marker.serviceTags(),
        TYPE,
        Check.NO_DEFINITION);
  }

  /** When Consul was last read, ms since the epoch; empty while the entry is up to date. */
  public static OptionalLong outdatedSince(Check marker) {
    return ReleasedTexts.notUpdatedSince(marker.notes());
  }

  /** Adds {@code source=consul}, unless the key is in use: clients may select by its value. */
  public static SortedMap<String, String> withSource(SortedMap<String, String> meta) {
    SortedMap<String, String> marked = new TreeMap<>(meta);
    marked.putIfAbsent(SOURCE, "consul");
    return marked;
  }
}
