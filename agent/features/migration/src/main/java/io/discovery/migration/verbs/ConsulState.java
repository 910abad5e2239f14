package io.discovery.migration.verbs;

import io.discovery.document.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What a Consul cluster or its snapshot contains, in the JSON of Consul's API. */
final class ConsulState {
  /** What can be imported by itself. Tokens precede the queries that use them. */
  enum Part {
    KEYS,
    NODES,
    ACLS,
    QUERIES
  }

  static final String INTENTIONS = "intentions: there is no service mesh";
  static final String CONFIG_ENTRIES = "configuration entries: there is no service mesh";
  static final String AUTH_METHODS =
      "auth methods with their binding rules: certificates need no login, see docs/policies.md";

  /** A node. Of one with an agent, the services need not be known. */
  record Machine(Value node, List<Value> services, List<Value> checks) {
    Machine(Value node) {
      this(node, new ArrayList<>(), new ArrayList<>());
    }
  }

  final List<Value> keys = new ArrayList<>();
  final List<Value> sessions = new ArrayList<>();
  final Map<String, Machine> nodes = new LinkedHashMap<>();
  final List<Value> policies = new ArrayList<>();
  final List<Value> roles = new ArrayList<>();
  final List<Value> tokens = new ArrayList<>();
  final List<Value> queries = new ArrayList<>();

  /** Names of nodes that Consul lists, but does not answer for. */
  final List<String> unreadableNodes = new ArrayList<>();

  /** The kinds of entries, as in Consul's rules, of which the token may not read all. */
  final Set<String> hidden = new LinkedHashSet<>();

  /** The names of entries that have no counterpart, by what they are and why. */
  final Map<String, List<String>> unsupported = new LinkedHashMap<>();

  void unsupported(String what, String name) {
    unsupported.computeIfAbsent(what, _ -> new ArrayList<>()).add(name);
  }
}
