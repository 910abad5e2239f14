package io.discovery.dns;

import io.discovery.catalog.KnownDatacenter;
import io.discovery.catalog.Registry;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The topics and registries that one answer is read from. An agent without a log may not have a
 * topic yet. Then there is no answer, and the topic must be fetched first. Used once.
 */
final class Lookup {
  /** A topic that was read. */
  record Part(Topic topic, Registry registry) {}

  private static final Registry NOTHING = Snapshot.EMPTY.registry();

  private final RegistrySource source;
  private final List<Part> parts = new ArrayList<>();
  private @Nullable Topic missing;
  private @Nullable List<KnownDatacenter> datacenters;

  Lookup(RegistrySource source) {
    this.source = source;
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

  /** The other datacenters if the answer depends on them, else null. */
  @Nullable List<KnownDatacenter> datacentersRead() {
    return datacenters;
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
