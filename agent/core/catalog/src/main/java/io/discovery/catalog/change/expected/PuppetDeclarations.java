package io.discovery.catalog.change.expected;

import io.discovery.catalog.Expectations;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.expected.MachinePlan;
import io.discovery.catalog.kv.KvEntry;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.catalog.values.Versioned;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The instances that Puppet has declared. Its report processor {@code discovery_expected} writes
 * their ids, one in each line, to the key {@code discovery/expected/CERTNAME}. They are expected
 * like those that an agent declares, so also on an agent that is too old to declare any.
 */
public final class PuppetDeclarations {
  public static final String PREFIX = "discovery/expected/";

  /** Most ids of one machine that are read. */
  private static final int MAX_IDS = 1000;

  /** Longest id or certname that is read, characters. */
  private static final int MAX_LENGTH = 255;

  private PuppetDeclarations() {}

  /** The ids that are neither registered nor absent, by certname. Looks at every machine. */
  public static SortedMap<String, List<String>> unregistered(Snapshot state) {
    SortedMap<String, List<String>> found = new TreeMap<>();
    for (Versioned<KvEntry> entry : state.kv().below(PREFIX)) {
      String key = entry.value().key();
      String node = machine(state, key);
      Set<String> known = new HashSet<>();
      state.registry().node(node).ifPresent(on -> known.addAll(on.services().keySet()));
      Expectations.absentOn(state, node).forEach(each -> known.add(each.service().id()));
      List<String> ids = ids(state, key).stream().filter(id -> !known.contains(id)).toList();
      if (!ids.isEmpty() && key.length() - PREFIX.length() <= MAX_LENGTH) {
        found.put(key.substring(PREFIX.length()), ids);
      }
    }
    return found;
  }

  /** An agent's name defaults to the host name, which often lacks the domain of the certname. */
  public static @Nullable NodeEntry node(Registry registry, String certname) {
    NodeEntry exact = registry.findNode(certname);
    return exact != null ? exact : registry.findNode(hostName(certname));
  }

  private static String hostName(String certname) {
    int dot = certname.indexOf('.');
    return dot < 0 ? certname : certname.substring(0, dot);
  }

  /** The folded name of the node that a key is about. */
  static String machine(Snapshot state, String key) {
    String certname = FoldedNames.fold(key.substring(PREFIX.length()));
    boolean known =
        state.registry().findNode(certname) != null
            || !state.expected().absencesOn(certname).isEmpty();
    return known ? certname : hostName(certname);
  }

  /** The ids that Puppet or the node's agent has declared. */
  static Set<String> declared(Snapshot state, String node, MachinePlan plan) {
    Set<String> ids = new HashSet<>(plan.declared().keySet());
    keys(state, node).forEach(key -> ids.addAll(ids(state, key)));
    return ids;
  }

  /** The keys about a node. */
  static List<String> keys(Snapshot state, String node) {
    String folded = FoldedNames.fold(node);
    return Stream.concat(
            state.kv().get(PREFIX + folded).stream(),
            state.kv().below(PREFIX + folded + ".").stream()
                .filter(each -> machine(state, each.value().key()).equals(folded)))
        .map(each -> each.value().key())
        .toList();
  }

  static List<String> ids(Snapshot state, String key) {
    return state.kv().get(key).stream()
        .flatMap(
            each -> new String(each.value().value(), StandardCharsets.UTF_8).lines().limit(MAX_IDS))
        .filter(id -> !id.isBlank() && id.length() <= MAX_LENGTH)
        .toList();
  }
}
