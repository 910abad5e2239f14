package io.discovery.migration.verbs;

import io.discovery.api.json.Json;
import io.discovery.api.model.AclJson.Link;
import io.discovery.api.model.AclJson.NodeIdentity;
import io.discovery.api.model.AclJson.ServiceIdentity;
import io.discovery.api.model.AclJson.TemplatedPolicy;
import io.discovery.migration.consul.ConsulJson.CheckEntry;
import io.discovery.migration.consul.ConsulJson.NodeEntry;
import io.discovery.migration.consul.ConsulJson.ServiceEntry;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What a Consul cluster or its snapshot contains. */
final class ConsulState {
  /** What can be imported by itself. Tokens precede the queries that use them. */
  enum Part {
    KEYS,
    NODES,
    ACLS,
    QUERIES
  }

  static final String INTENTIONS = "intentions: discovery has no service mesh";
  static final String CONFIG_ENTRIES = "configuration entries: discovery has no service mesh";
  static final String AUTH_METHODS =
      "auth methods with their binding rules: discovery grants access by certificate,"
          + " without a login; see docs/operate/policies.md";

  /** A node. Of one with an agent, the services need not be known. */
  record Machine(NodeEntry node, List<ServiceEntry> services, List<CheckEntry> checks) {
    Machine(NodeEntry node) {
      this(node, new ArrayList<>(), new ArrayList<>());
    }
  }

  /** A key; its value is in Base64. */
  record KeyEntry(String key, BigInteger flags, String value, String session) {}

  record Session(String id, String name, String behavior) {}

  /** A policy; only ours can be from a file. */
  record Policy(
      String id,
      String name,
      String description,
      String rules,
      List<String> datacenters,
      String file) {}

  /** A role or a token. */
  record Grantee(
      String id,
      String name,
      String accessorId,
      String secretId,
      String description,
      List<Link> policies,
      List<Link> roles,
      List<ServiceIdentity> serviceIdentities,
      List<NodeIdentity> nodeIdentities,
      List<TemplatedPolicy> templatedPolicies,
      boolean local,
      String expirationTime,
      String authMethod,
      String rules) {}

  record Query(
      String id,
      String name,
      String session,
      String token,
      Json.@Nullable Raw service,
      Json.@Nullable Raw dns,
      Json.@Nullable Raw template) {}

  record Intention(String sourceName, String destinationName) {}

  final List<KeyEntry> keys = new ArrayList<>();
  final List<Session> sessions = new ArrayList<>();
  final Map<String, Machine> nodes = new LinkedHashMap<>();
  final List<Policy> policies = new ArrayList<>();
  final List<Grantee> roles = new ArrayList<>();
  final List<Grantee> tokens = new ArrayList<>();
  final List<Query> queries = new ArrayList<>();

  /** Names of nodes that Consul lists, but does not answer for. */
  final List<String> unreadableNodes = new ArrayList<>();

  /** The kinds of entries, as in Consul's rules, of which the token may not read all. */
  final Set<String> hidden = new LinkedHashSet<>();

  /** The names of entries that have no counterpart, by what they are and why. */
  final Map<String, List<String>> unsupported = new LinkedHashMap<>();

  void unsupported(Intention of) {
    unsupported(INTENTIONS, of.sourceName() + " to " + of.destinationName());
  }

  void unsupported(String what, String name) {
    unsupported.computeIfAbsent(what, _ -> new ArrayList<>()).add(name);
  }
}
