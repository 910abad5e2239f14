package io.discovery.dns;

import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.fleet.ServiceLookup;
import io.discovery.catalog.queries.QueryState;
import io.discovery.catalog.registry.Completeness;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.values.KnownDatacenter;
import io.discovery.dns.wire.WireName;
import java.lang.ref.WeakReference;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The topics and registries that one answer is read from. An agent without a log may not have a
 * topic yet. Then there is no answer, and the topic must be fetched first. Used once.
 */
final class Lookup {
  /** A topic that was read. */
  record Part(Topic topic, WeakReference<Registry> registry, int serial) {
    Part(Topic topic, Registry registry) {
      this(topic, new WeakReference<>(registry), ZoneAnswers.serial(registry));
    }

    boolean isCurrent(RegistrySource source) {
      Registry now = source.registry(topic);
      return now != null && registry.refersTo(now);
    }
  }

  private static final Registry NOTHING = Snapshot.EMPTY.registry();

  private final RegistrySource source;
  private final List<Part> parts = new ArrayList<>();
  private final @Nullable InetAddress client;
  private final List<Predicate<RegistrySource>> conditions = new ArrayList<>();
  private final List<ServiceLookup> services = new ArrayList<>();
  private @Nullable Topic missing;
  private boolean dispensable;
  private boolean readsClient;
  private final Map<Integer, Map<WireName, Answer>> followed = new HashMap<>();
  private @Nullable List<KnownDatacenter> datacenters;

  Lookup(RegistrySource source) {
    this(source, null);
  }

  /**
   * @param client the sender of the question, if it is known
   */
  Lookup(RegistrySource source, @Nullable InetAddress client) {
    this.source = source;
    this.client = client;
  }

  /** The registry that contains the whole topic; an empty one if the topic is missing. */
  Registry of(Topic topic) {
    Registry found = source.registry(topic);
    if (found == null) {
      missing = missing == null ? topic : missing;
      return NOTHING;
    }
    parts.add(new Part(topic, found));
    return found;
  }

  /** The same for an answer that is valid even if the topic is missing. */
  Registry ofAny(Topic topic) {
    Registry found = source.registry(topic);
    Registry any = found == null ? NOTHING : found;
    parts.add(new Part(topic, any));
    return any;
  }

  /** The other datacenters, the nearest first. The answer is valid while they stay the same. */
  List<KnownDatacenter> datacenters() {
    if (datacenters == null) {
      datacenters = source.datacenters();
    }
    return datacenters;
  }

  /** See {@link RegistrySource#knowsDatacenters}. */
  boolean knowsDatacenters() {
    boolean knows = source.knowsDatacenters();
    conditions.add(now -> now.knowsDatacenters() == knows);
    return knows;
  }

  /** Whether a missing name of this datacenter does not exist. */
  boolean mayDeny() {
    Completeness found = source.completeness();
    if (found != Completeness.COMPLETE) {
      conditions.add(now -> now.completeness() == found);
    }
    return found != Completeness.INCOMPLETE;
  }

  /** The other datacenters if the answer depends on them, else null. */
  @Nullable List<KnownDatacenter> datacentersRead() {
    return datacenters;
  }

  /**
   * Like {@link #of}, for another datacenter or the client's node, without which there is an
   * answer, too.
   */
  Registry ofDispensable(Topic topic) {
    boolean complete = missing == null;
    Registry found = of(topic);
    dispensable |= complete && missing != null;
    return found;
  }

  /** The queries that contain the topic; none if the topic is missing. */
  @SuppressWarnings("ReferenceEquality") // they are replaced as a whole, never changed
  QueryState queries(Topic topic) {
    QueryState found = source.queries(topic);
    if (found == null) {
      missing = missing == null ? topic : missing;
      return QueryState.EMPTY;
    }
    conditions.add(now -> now.queries(topic) == found);
    return found;
  }

  @SuppressWarnings("ReferenceEquality") // they are replaced as a whole, never changed
  Distances distances() {
    Distances found = source.distances();
    conditions.add(now -> now.distances() == found);
    return found;
  }

  /** The sender of the question. An answer that depends on it is not used again. */
  @Nullable InetAddress client() {
    conditions.add(_ -> false);
    readsClient = true;
    return client;
  }

  /** Whether the answer depends on the sender of the question. */
  boolean readsClient() {
    return readsClient;
  }

  /** The answers for the names that were followed with this remaining length of the chain. */
  Map<WireName, Answer> followed(int chain) {
    return followed.computeIfAbsent(chain, _ -> new HashMap<>());
  }

  /** Notes that the question is for a service, by its name, an alias or a prepared query. */
  void asksFor(String service, String datacenter, ServiceLookup.Via via) {
    services.add(new ServiceLookup(service, datacenter, via, ""));
  }

  List<ServiceLookup> services() {
    return List.copyOf(services);
  }

  /** What must hold besides the {@link #parts} for the answer to stay valid. */
  List<Predicate<RegistrySource>> conditions() {
    return List.copyOf(conditions);
  }

  /** Whether there is an answer without the {@link #missing} topic. */
  boolean isDispensable() {
    return dispensable;
  }

  /** All that was read; the question's own topic is first. */
  List<Part> parts() {
    return parts;
  }

  /** The topic that must be fetched before there can be an answer, or null. */
  @Nullable Topic missing() {
    return missing;
  }
}
