package io.discovery.migration.verbs;

import io.discovery.command.ApiClient;
import io.discovery.command.ApiException;
import io.discovery.command.JsonValues;
import io.discovery.document.Value;
import io.discovery.migration.ConsulClient;
import io.discovery.migration.ConsulFailure;
import java.util.Collection;
import java.util.List;
import java.util.Set;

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
      state.keys.addAll(optional("/v1/kv/?recurse", 404));
      checkComplete("key", state.keys);
      state.sessions.addAll(list("/v1/session/list"));
    }
    if (parts.contains(ConsulState.Part.NODES)) {
      nodes();
    }
    if (parts.contains(ConsulState.Part.QUERIES)) {
      state.queries.addAll(list("/v1/query"));
      checkComplete("query", state.queries);
    }
    if (parts.contains(ConsulState.Part.ACLS) && acls == Acls.READABLE) {
      acls();
    }
    // Without the service mesh, or in an old version, Consul refuses these.
    for (Value each : optional("/v1/connect/intentions", 403, 404, 500)) {
      state.unsupported(ConsulState.INTENTIONS, ConsulSnapshot.intention(each));
    }
    for (String kind : CONFIG_KINDS) {
      for (Value each : optional("/v1/config/" + kind, 400, 403, 404, 500)) {
        state.unsupported(ConsulState.CONFIG_ENTRIES, kind + "/" + JsonValues.text(each, "Name"));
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
      list("/v1/acl/policies");
      return Acls.READABLE;
    } catch (ConsulFailure e) {
      if (e.status() == 403 && parts.contains(ConsulState.Part.ACLS)) {
        throw new ApiException(
            "Nothing was imported: Consul has ACLs, and does not let this token read them. Give a"
                + " management token with -consul-token-file.");
      } else if (e.status() == 403) {
        run.note("Consul's token is no management token; what it may not read is missing.");
      } else if (e.status() != 401) {
        throw e;
      }
      return e.status() == 403 ? Acls.DENIED : Acls.OFF;
    }
  }

  private void nodes() throws ConsulFailure {
    for (Value node : list("/v1/catalog/nodes")) {
      state.nodes.put(JsonValues.text(node, "Node"), new ConsulState.Machine(node));
    }
    checkComplete("node", state.nodes.values());
    checkComplete("service", JsonValues.members(get("/v1/catalog/services")).values());
    for (Value check : list("/v1/health/state/any")) {
      ConsulState.Machine machine = state.nodes.get(JsonValues.text(check, "Node"));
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
      Value entry = get("/v1/catalog/node/" + id(machine.node(), "Node"));
      machine.services().addAll(JsonValues.members(JsonValues.member(entry, "Services")).values());
    } catch (ConsulFailure e) {
      if (!e.isOfName()) {
        throw e;
      }
      state.unreadableNodes.add(JsonValues.text(machine.node(), "Node"));
    }
  }

  private void acls() throws ConsulFailure {
    for (Value each : list("/v1/acl/policies")) {
      state.policies.add(consul.get("/v1/acl/policy/" + id(each, "ID")).json());
    }
    state.roles.addAll(optional("/v1/acl/roles", 404));
    for (Value each : list("/v1/acl/tokens")) {
      try {
        state.tokens.add(consul.get("/v1/acl/token/" + id(each, "AccessorID")).json());
      } catch (ConsulFailure e) {
        // That is Consul's status for a token that has expired since the list was read.
        if (e.status() != 403) {
          throw e;
        }
      }
    }
    for (Value each : optional("/v1/acl/auth-methods", 404)) {
      state.unsupported(ConsulState.AUTH_METHODS, JsonValues.text(each, "Name"));
    }
  }

  private static String id(Value of, String key) {
    return ApiClient.encode(JsonValues.text(of, key));
  }

  private List<Value> list(String path) throws ConsulFailure {
    return JsonValues.items(get(path));
  }

  private Value get(String path) throws ConsulFailure {
    filtered = false;
    ConsulClient.Answer answer = consul.get(path);
    filtered = answer.filtered();
    return answer.json();
  }

  /** A list that is empty if Consul answers with one of these statuses. */
  private List<Value> optional(String path, Integer... statuses) throws ConsulFailure {
    try {
      return list(path);
    } catch (ConsulFailure e) {
      if (List.of(statuses).contains(e.status())) {
        return List.of();
      }
      throw e;
    }
  }
}
