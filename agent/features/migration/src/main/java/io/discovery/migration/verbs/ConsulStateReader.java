package io.discovery.migration.verbs;

import io.discovery.api.http.PercentEncoding;
import io.discovery.api.model.AclJson.Link;
import io.discovery.command.ApiException;
import io.discovery.command.Response;
import io.discovery.migration.consul.ConsulClient;
import io.discovery.migration.consul.ConsulFailure;
import io.discovery.migration.consul.ConsulJson;
import io.discovery.migration.consul.ConsulJson.CheckEntry;
import io.discovery.migration.consul.ConsulJson.NodeEntry;
import io.discovery.migration.consul.ConsulJson.NodeServices;
import io.discovery.migration.verbs.ConsulState.Grantee;
import io.discovery.migration.verbs.ConsulState.Intention;
import io.discovery.migration.verbs.ConsulState.KeyEntry;
import io.discovery.migration.verbs.ConsulState.Policy;
import io.discovery.migration.verbs.ConsulState.Query;
import io.discovery.migration.verbs.ConsulState.Session;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Reads the state of a running Consul cluster. */
final class ConsulStateReader {
  private static final List<String> CONFIG_KINDS =
      List.of(
          "service-defaults",
          "proxy-defaults",
          "service-router",
          "service-splitter",
          "service-resolver",
          "ingress-gateway",
          "terminating-gateway");

  /** What Consul's ACLs say about the token. */
  private enum Acls {
    OFF,
    READABLE,
    DENIED
  }

  private final ConsulClient consul;
  private final ImportRun run;
  private final ConsulState state = new ConsulState();
  private Acls acls = Acls.OFF;

  /** Whether Consul has said that it hides entries of the list that was read last. */
  private boolean filtered;

  ConsulStateReader(ConsulClient consul, ImportRun run) {
    this.consul = consul;
    this.run = run;
  }

  ConsulState read(Set<ConsulState.Part> parts) throws ConsulFailure {
    consul.requireConsul();
    acls = aclsOfToken(parts);
    if (parts.contains(ConsulState.Part.KEYS)) {
      state.keys.addAll(optional("/v1/kv/?recurse", KeyEntry.class, 404));
      checkComplete("key", state.keys);
      state.sessions.addAll(list("/v1/session/list", Session.class));
    }
    if (parts.contains(ConsulState.Part.NODES)) {
      nodes();
    }
    if (parts.contains(ConsulState.Part.QUERIES)) {
      state.queries.addAll(list("/v1/query", Query.class));
      checkComplete("query", state.queries);
    }
    if (parts.contains(ConsulState.Part.ACLS) && acls == Acls.READABLE) {
      acls();
    }
    // Without the service mesh, or in an old version, Consul refuses these.
    optional("/v1/connect/intentions", Intention.class, 403, 404, 500).forEach(state::unsupported);
    for (String kind : CONFIG_KINDS) {
      for (Link each : optional("/v1/config/" + kind, Link.class, 400, 403, 404, 500)) {
        state.unsupported(ConsulState.CONFIG_ENTRIES, kind + "/" + each.name());
      }
    }
    return state;
  }

  /**
   * Consul filters lists by the token without an error, so a weak token would lose data unseen.
   *
   * @param found the list that was read last
   */
  private void checkComplete(String resource, Collection<?> found) throws ConsulFailure {
    boolean complete;
    try {
      complete = acls == Acls.OFF || (!filtered && consul.mayReadAny(resource));
    } catch (ConsulFailure e) {
      if (e.status() != 404) {
        throw e;
      }
      // An old Consul cannot be asked.
      complete = acls == Acls.READABLE || !found.isEmpty();
    }
    if (!complete) {
      state.hidden.add(resource);
    }
  }

  private Acls aclsOfToken(Set<ConsulState.Part> parts) throws ConsulFailure {
    try {
      list("/v1/acl/policies", Link.class);
      return Acls.READABLE;
    } catch (ConsulFailure e) {
      if (e.status() == 403 && parts.contains(ConsulState.Part.ACLS)) {
        throw new ApiException(
            "Nothing was imported: the token for Consul lacks permission to read Consul's ACLs."
                + " Give a management token with -consul-token-file.");
      } else if (e.status() == 403) {
        run.note(
            "The import may be incomplete: the token for Consul is not a management token, and"
                + " Consul hides entries that the token cannot read.");
      } else if (e.status() != 401) {
        throw e;
      }
      return e.status() == 403 ? Acls.DENIED : Acls.OFF;
    }
  }

  private void nodes() throws ConsulFailure {
    for (NodeEntry node : list("/v1/catalog/nodes", NodeEntry.class)) {
      state.nodes.put(node.node(), new ConsulState.Machine(node));
    }
    checkComplete("node", state.nodes.values());
    checkComplete("service", get("/v1/catalog/services", ConsulJson::services).values());
    for (CheckEntry check : list("/v1/health/state/any", CheckEntry.class)) {
      ConsulState.Machine machine = state.nodes.get(check.node());
      if (machine != null) {
        machine.checks().add(check);
      }
    }
    for (ConsulState.Machine machine : state.nodes.values()) {
      if (!NodeImport.hasAgent(machine.checks())) {
        services(machine);
      }
    }
    state.unreadableNodes.forEach(state.nodes::remove);
  }

  private void services(ConsulState.Machine machine) throws ConsulFailure {
    try {
      get("/v1/catalog/node/" + PercentEncoding.encode(machine.node().node()), NodeServices::of)
          .ifPresent(entry -> machine.services().addAll(entry.services().values()));
    } catch (ConsulFailure e) {
      if (!e.isOfName()) {
        throw e;
      }
      state.unreadableNodes.add(machine.node().node());
    }
  }

  private void acls() throws ConsulFailure {
    for (Link each : list("/v1/acl/policies", Link.class)) {
      state.policies.add(one("/v1/acl/policy/", each.id(), Policy.class));
    }
    state.roles.addAll(optional("/v1/acl/roles", Grantee.class, 404));
    for (Grantee each : list("/v1/acl/tokens", Grantee.class)) {
      try {
        state.tokens.add(one("/v1/acl/token/", each.accessorId(), Grantee.class));
      } catch (ConsulFailure e) {
        // That is Consul's status for a token that has expired since the list was read.
        if (e.status() != 403) {
          throw e;
        }
      }
    }
    for (Link each : optional("/v1/acl/auth-methods", Link.class, 404)) {
      state.unsupported(ConsulState.AUTH_METHODS, each.name());
    }
  }

  private <T> T one(String path, String id, Class<T> type) throws ConsulFailure {
    return consul.get(path + PercentEncoding.encode(id), response -> response.as(type));
  }

  private <T> List<T> list(String path, Class<T> element) throws ConsulFailure {
    return get(path, response -> response.list(element));
  }

  private <T> T get(String path, Function<Response, T> reader) throws ConsulFailure {
    filtered = false;
    return consul.get(
        path,
        response -> {
          filtered = response.filtered();
          return reader.apply(response);
        });
  }

  /** A list that is empty if Consul answers with one of these statuses. */
  private <T> List<T> optional(String path, Class<T> element, Integer... statuses)
      throws ConsulFailure {
    try {
      return list(path, element);
    } catch (ConsulFailure e) {
      if (List.of(statuses).contains(e.status())) {
        return List.of();
      }
      throw e;
    }
  }
}
