package io.discovery.acceptance.openapi;

import io.discovery.acceptance.Http;
import io.discovery.acceptance.Json;
import java.io.IOException;
import java.util.List;

/** Requests for the routes of the module {@code api} that the single server nodea can answer. */
record CoreRequests(CheckedClient api) {
  /** Leaves the passing service web and the key app/color. */
  void run() throws IOException {
    services();
    checks();
    agent();
    catalog();
    keys();
    transactions();
    cluster();
    acl();
  }

  private void services() throws IOException {
    api.put(
        "agent/service/register?replace-existing-checks",
        """
        {'Name': 'web', 'Port': 80, 'Address': '127.0.0.1', 'Tags': ['blue'], 'Meta': {'v': '1'},
         'Check': {'CheckID': 'alive', 'TTL': '1h', 'Status': 'passing'}}
        """);
    api.get(
        "agent/services?filter=Port==80",
        "agent/service/web?hash=old&wait=1s",
        "agent/health/service/id/web",
        "agent/health/service/name/web",
        "agent/health/service/name/web?format=text");
    api.expect(404, "GET", "agent/service/none", "");
    api.expect(404, "GET", "agent/health/service/id/none", "");
    for (String enable : List.of("?enable=true&for=1h&reason=test&author=ops", "?enable=false")) {
      api.put("agent/maintenance" + enable);
      api.put("agent/service/maintenance/web" + enable);
      api.put("agent/service/weight/web" + enable + "&weight=0");
      api.get("agent/interventions", "agent/why/web?node=nodea&tag=blue");
    }
    api.put("agent/service/register", "{'Name': 'brief'}");
    api.put("agent/service/deregister/brief");
  }

  private void checks() throws IOException {
    api.put("agent/check/register", "{'Name': 'disk', 'TTL': '1h', 'ServiceID': 'web'}");
    api.put("agent/check/warn/disk?note=full");
    api.expect(429, "GET", "agent/health/service/id/web", "");
    api.put("agent/check/fail/disk");
    api.expect(503, "GET", "agent/health/service/name/web", "");
    api.put("agent/check/pass/disk");
    api.put("agent/check/update/disk", "{'Status': 'passing', 'Output': 'fine'}");
    api.get("agent/checks", "agent/check/disk/history");
    api.put("agent/check/deregister/disk");
  }

  private void agent() throws IOException {
    api.get("/", "status/leader", "status/peers", "agent/self?pretty", "agent/version");
    api.get("agent/openapi", "agent/host", "agent/members", "agent/members?wan");
    api.get("agent/restart", "agent/cluster", "agent/puppet", "agent/monitor?loglevel=warn");
    api.get("agent/threads");
    api.get("agent/metrics", "agent/metrics?format=prometheus");
    api.put("agent/token/dns", "{'Token': ''}");
    api.agent().drop("broken.json", "{\"service\": {\"port\": 1}}");
    api.expect(500, "PUT", "agent/reload", "");
    api.await("agent/definitions", "broken.json");
    api.agent().remove("broken.json");
    api.await("PUT", "agent/reload", "");
  }

  private void catalog() throws IOException {
    api.put(
        "catalog/register",
        """
        {'Node': 'db1', 'Address': '127.0.0.1', 'NodeMeta': {'rack': 'a'},
         'Service': {'Service': 'db', 'Port': 5432, 'Weights': {'Passing': 2, 'Warning': 1}},
         'Check': {'Name': 'sql', 'ServiceID': 'db', 'Definition': {'TTL': '1h'}}}
        """);
    api.await("health/service/web?passing&tag=blue&near=_agent", "alive");
    api.get("health/service/web?in-dns&brief");
    api.expect(404, "GET", "health/service/wbe?brief", "");
    api.get("catalog/datacenters", "catalog/nodes?node-meta=rack:a", "catalog/services?stale");
    api.get("catalog/service/web?consistent", "catalog/service/db?index=1&wait=1s&dc=home");
    for (String node : List.of("nodea", "db1", "none")) {
      api.get("catalog/node/" + node, "catalog/node-services/" + node, "health/node/" + node);
    }
    api.get("health/checks/db?cached", "health/checks/db?cached", "health/state/any?max_stale=5s");
    api.get("catalog/connect/web", "catalog/gateway-services/web");
    api.get("health/connect/web", "health/ingress/web");
    api.expect(400, "GET", "catalog/nodes?stale&consistent", "");
    api.put(
        "coordinate/update",
        """
        {'Node': 'db1',
         'Coord': {'Vec': [0, 0, 0, 0, 0, 0, 0, 0], 'Error': 1, 'Adjustment': 0, 'Height': 0.1}}
        """);
    api.get("coordinate/nodes", "coordinate/node/db1", "coordinate/datacenters");
    api.expect(404, "GET", "coordinate/node/none", "");
    api.put("catalog/deregister", "{'Node': 'db1'}");
  }

  private void keys() throws IOException {
    String session =
        id(
            api.put(
                "session/create",
                "{'TTL': '1h', 'LockDelay': '1s', 'ServiceChecks': [{'ID': 'alive'}]}"));
    api.put("kv/app%2Fcolor?cas=0&flags=18446744073709551615", "blue");
    api.put("kv/app%2Flock?acquire=" + session);
    api.await("kv/app?keys&separator=/", "[\"app/\"]");
    api.get("kv/app%2Fcolor", "kv/app%2Fcolor?raw=true", "kv/app?recurse");
    api.expect(404, "GET", "kv/none", "");
    api.put("session/renew/" + session);
    api.get("session/info/" + session, "session/node/nodea", "session/list");
    api.put("session/destroy/" + session);
    api.expect(404, "PUT", "session/renew/" + session, "");
    api.delete("kv/app%2Flock");
  }

  private void transactions() throws IOException {
    api.put(
        "txn",
        """
        [{'KV': {'Verb': 'set', 'Key': 'txn', 'Value': 'MQ=='}},
         {'Node': {'Verb': 'set', 'Node': {'Node': 'db2', 'Address': '127.0.0.1'}}},
         {'Service': {'Verb': 'set', 'Node': 'db2', 'Service': {'Service': 'db'}}},
         {'Check': {'Verb': 'set', 'Check': {'Node': 'db2', 'Name': 'sql', 'Status': 'passing'}}}]
        """);
    api.expect(409, "PUT", "txn", "[{\"KV\": {\"Verb\": \"get\", \"Key\": \"none\"}}]");
  }

  private void cluster() throws IOException {
    api.put("operator/autopilot/configuration", "{'MaxTrailingLogs': 300}");
    api.await("operator/autopilot/health", "nodea");
    api.get("operator/autopilot/configuration", "operator/autopilot/state");
    api.get("operator/raft/configuration", "operator/usage?global");
    api.put("event/fire/deploy?service=web", "1.0");
    api.await("event/list?name=deploy", "deploy");
    api.await("PUT", "operator/keyring/rotation", "Phase");
    api.get("operator/keyring/rotation");
  }

  private void acl() throws IOException {
    String policy = "acl/policy/" + id(api.put("acl/policy", "{'Name': 'readers'}"));
    api.put(policy, "{'Name': 'readers', 'Rules': 'acl = \\'read\\'', 'Datacenters': ['home']}");
    String role = "acl/role/" + id(api.put("acl/role", "{'Name': 'ops'}"));
    api.put(
        role,
        """
        {'Name': 'ops', 'Policies': [{'Name': 'readers'}],
         'ServiceIdentities': [{'ServiceName': 'web'}],
         'NodeIdentities': [{'NodeName': 'nodea', 'Datacenter': 'home'}],
         'TemplatedPolicies': [{'TemplateName': 'builtin/dns'}]}
        """);
    Json created = api.put("acl/token", "{'ExpirationTTL': '1h'}").json();
    api.with("Authorization", "Bearer " + created.get("SecretID").text())
        .get("acl/token/self", "catalog/nodes", "agent/services");
    String token = "acl/token/" + created.get("AccessorID").text();
    api.put(token, "{'Roles': [{'Name': 'ops'}]}");
    api.put(token + "/clone", "{'Description': 'copy'}");
    api.get(token, token + "?expanded", policy, role, "acl/tokens", "acl/roles");
    api.await("acl/policies", "Certificates");
    api.get("acl/policy/name/readers", "acl/role/name/ops", "acl/replication");
    api.get("acl/auth-methods", "acl/binding-rules", "acl/templated-policies");
    api.get("acl/templated-policy/name/builtin%2Fservice");
    api.send("POST", "acl/templated-policy/preview/builtin%2Fservice", "{'Name': 'web'}");
    for (String each : List.of(token, role, policy)) {
      api.delete(each);
    }
    api.expect(404, "GET", role, "");
  }

  static String id(Http.Reply reply) {
    return reply.json().get("ID").text();
  }
}
