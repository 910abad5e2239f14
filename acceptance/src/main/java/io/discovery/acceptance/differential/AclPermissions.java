package io.discovery.acceptance.differential;

import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Http;
import io.discovery.acceptance.Json;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Gives a token generated rules, and compares what it may read and write. Other areas compare the
 * members of the answers; this one compares which objects they show.
 */
final class AclPermissions {
  private static final String SECRET = "dddddddd-4444-4444-8444-444444444444";
  private static final int REQUESTS_PER_CASE = 6;
  private static final Set<String> NAMING_MEMBERS =
      Set.of("Key", "Node", "Name", "Service", "ServiceName", "CheckID");
  private static final List<String> KEYS =
      List.of("app", "app/db/port", "app/name", "App/x", "top");
  private static final String LOCAL_SERVICE =
      "{'Name': 'local', 'Check': {'CheckID': 'local-ttl', 'TTL': '240h', 'Status': 'passing'}}";

  /** The values of the words in capitals. */
  private static final Map<String, List<String>> VALUES =
      Map.of(
          "KEY", List.of("app", "app/db/port", "app/name", "App/x", "top", "app/none"),
          "PREFIX", List.of("", "app", "app/", "app/db/", "none/"),
          "NODE", List.of("db1", "db2"),
          "SERVICE", List.of("web", "web-api", "sql"),
          "EVENT", List.of("deploy", "deploy-web", "Deploy"),
          "QUERY", List.of("find-web", "near"));

  /** The resources of the rules, and the requests that depend on them. */
  private record Subject(List<String> resources, List<String> requests) {
    Subject(String resources, String requests) {
      this(List.of(resources.split(" ", -1)), requests.lines().toList());
    }
  }

  private static final List<Subject> SUBJECTS =
      List.of(
          new Subject(
              "key",
              """
              GET /v1/kv/KEY
              GET /v1/kv/PREFIX?recurse
              GET /v1/kv/PREFIX?keys
              GET /v1/kv/PREFIX?keys&separator=/
              PUT /v1/kv/KEY 1
              DELETE /v1/kv/KEY
              DELETE /v1/kv/PREFIX?recurse
              PUT /v1/txn [{'KV': {'Verb': 'get', 'Key': 'KEY'}}]
              PUT /v1/txn [{'KV': {'Verb': 'get-tree', 'Key': 'PREFIX'}}]
              PUT /v1/txn [{'KV': {'Verb': 'check-not-exists', 'Key': 'KEY'}}]
              PUT /v1/txn [{'KV': {'Verb': 'set', 'Key': 'KEY', 'Value': 'MQ=='}}]
              """),
          new Subject(
              "node service",
              """
              GET /v1/catalog/nodes
              GET /v1/catalog/services
              GET /v1/catalog/service/SERVICE
              GET /v1/catalog/node/NODE
              GET /v1/catalog/node-services/NODE
              GET /v1/health/service/SERVICE
              GET /v1/health/checks/SERVICE
              GET /v1/health/node/NODE
              GET /v1/health/state/any
              """),
          new Subject(
              "node service",
              """
              PUT /v1/catalog/register {'Node': 'NODE', 'Address': '127.0.0.2'}
              PUT /v1/catalog/register {'Node': 'NODE', 'Address': '127.0.0.3'}
              PUT /v1/catalog/register {'Node': 'NODE', 'Address': '127.0.0.2', 'Service': {'Service': 'SERVICE'}}
              PUT /v1/catalog/register {'Node': 'NODE', 'SkipNodeUpdate': true, 'Service': {'ID': 'sql', 'Service': 'SERVICE'}}
              PUT /v1/catalog/register {'Node': 'NODE', 'SkipNodeUpdate': true, 'Check': {'Name': 'disk', 'Status': 'passing'}}
              PUT /v1/catalog/register {'Node': 'NODE', 'SkipNodeUpdate': true, 'Check': {'Name': 'SERVICE-up', 'ServiceID': 'SERVICE', 'Status': 'passing'}}
              PUT /v1/catalog/deregister {'Node': 'NODE', 'ServiceID': 'SERVICE'}
              PUT /v1/catalog/deregister {'Node': 'NODE', 'CheckID': 'SERVICE-up'}
              PUT /v1/catalog/deregister {'Node': 'NODE', 'CheckID': 'disk'}
              PUT /v1/txn [{'Node': {'Verb': 'get', 'Node': {'Node': 'NODE'}}}]
              PUT /v1/txn [{'Service': {'Verb': 'set', 'Node': 'NODE', 'Service': {'ID': 'SERVICE', 'Service': 'SERVICE'}}}]
              """),
          new Subject(
              "agent node service",
              """
              GET /v1/agent/self
              GET /v1/agent/metrics
              GET /v1/agent/members
              GET /v1/agent/services
              GET /v1/agent/checks
              GET /v1/agent/service/local
              GET /v1/agent/health/service/name/local
              GET /v1/agent/health/service/id/local
              PUT /v1/agent/check/pass/local-ttl
              PUT /v1/agent/service/register {'Name': 'local'}
              PUT /v1/agent/service/maintenance/local?enable=false
              PUT /v1/agent/maintenance?enable=false
              PUT /v1/agent/token/replication {'Token': ''}
              """),
          new Subject(
              "session session key",
              """
              GET /v1/session/list
              GET /v1/session/node/NODE
              GET /v1/session/info/@NODE@
              PUT /v1/session/renew/@NODE@
              PUT /v1/session/create {'Node': 'NODE', 'Checks': []}
              PUT /v1/session/destroy/@NODE@
              PUT /v1/kv/KEY?release=@NODE@ 1
              """),
          new Subject(
              "query query node service event",
              """
              GET /v1/query
              GET /v1/query/@QUERY@
              GET /v1/query/QUERY/execute
              GET /v1/query/QUERY/explain
              POST /v1/query {'Name': 'find-more', 'Service': {'Service': 'SERVICE'}}
              PUT /v1/query/@QUERY@ {'Name': 'QUERY', 'Service': {'Service': 'web'}}
              PUT /v1/event/fire/EVENT
              GET /v1/event/list?name=EVENT
              """),
          new Subject(
              "operator keyring acl agent",
              """
              GET /v1/operator/raft/configuration
              GET /v1/operator/autopilot/configuration
              PUT /v1/operator/autopilot/configuration?cas=1 {'MaxTrailingLogs': 250, 'LastContactThreshold': '200ms'}
              GET /v1/operator/keyring
              GET /v1/status/leader
              GET /v1/catalog/datacenters
              GET /v1/acl/policy/@alpha@
              GET /v1/acl/roles
              GET /v1/acl/token/@holder@
              GET /v1/acl/replication
              DELETE /v1/acl/role/cccccccc-3333-4333-8333-333333333333
              """));

  private final AclClient client;

  AclPermissions(AclClient client) {
    this.client = client;
  }

  void prepare(Peers peers) throws IOException {
    for (String name : List.of("first", "second")) {
      client.alias(
          "@" + name + "@",
          "ID",
          client.store(peers, "PUT", "/v1/acl/policy", "{'Name': '" + name + "'}"));
    }
    client.alias(
        "@group@",
        "ID",
        client.store(
            peers, "PUT", "/v1/acl/role", "{'Name': 'group', 'Policies': [{'Name': 'second'}]}"));
    client.alias(
        "@holder@",
        "AccessorID",
        client.store(peers, "PUT", "/v1/acl/token", "{'SecretID': '" + SECRET + "'}"));
    storeKeys(peers);
    for (String node : values("NODE")) {
      storeNode(peers, node);
      storeSession(peers, node);
    }
    for (String query : values("QUERY")) {
      String body = "{'Name': '" + query + "', 'Service': {'Service': 'web'}}";
      client.alias("@" + query + "@", "ID", client.store(peers, "POST", "/v1/query", body));
    }
    client.store(peers, "PUT", "/v1/agent/service/register", LOCAL_SERVICE);
    await(peers, "/v1/health/checks/local", "local-ttl");
  }

  private static List<String> values(String word) {
    return VALUES.getOrDefault(word, List.of());
  }

  private void await(Peers peers, String path, String text) {
    Eventually.await(
        path + " shows " + text,
        () -> client.manage(peers, "GET", path, ""),
        both -> both.consul().body().contains(text) && both.ours().body().contains(text));
  }

  private void storeKeys(Peers peers) throws IOException {
    List<String> operations =
        KEYS.stream()
            .map("{'KV': {'Verb': 'set', 'Key': '%s', 'Value': 'MQ=='}}"::formatted)
            .toList();
    client.store(peers, "PUT", "/v1/txn", operations.toString());
    client.store(peers, "DELETE", "/v1/kv/app/none", "");
  }

  private void storeNode(Peers peers, String node) throws IOException {
    for (String service : values("SERVICE")) {
      String body =
          """
          {'Node': '%s', 'Address': '127.0.0.2', 'Service': {'Service': '%2$s'}, 'Checks': [
           {'Name': 'disk', 'Status': 'passing'},
           {'Name': '%2$s-up', 'ServiceID': '%2$s', 'Status': 'passing'}]}\
          """
              .formatted(node, service);
      client.store(peers, "PUT", "/v1/catalog/register", body);
    }
  }

  private void storeSession(Peers peers, String node) throws IOException {
    String body = "{'Name': 'of-%1$s', 'Node': '%1$s', 'Checks': []}".formatted(node);
    client.alias("@" + node + "@", "ID", client.store(peers, "PUT", "/v1/session/create", body));
  }

  void run(Peers peers, Case current) throws IOException {
    Subject subject = current.oneOf(SUBJECTS);
    boolean second = current.chance(30);
    if (policy(peers, current, "first", subject)
        && (!second || policy(peers, current, "second", subject))) {
      String token =
          "{'Policies': [{'Name': 'first'}"
              + (second
                  ? current.oneOf(", {'Name': 'second'}]", "], 'Roles': [{'Name': 'group'}]")
                  : "]")
              + (current.chance(20) ? identity(current) : "")
              + "}";
      current.input(token);
      client.store(peers, "PUT", "/v1/acl/token/@holder@", token);
      for (int i = 0; i < REQUESTS_PER_CASE; i++) {
        request(peers, current, current.oneOf(subject.requests()));
      }
    }
    if (!current.differences().isEmpty()) {
      // One server may have refused a policy, and other cases list them.
      for (String name : List.of("first", "second")) {
        client.store(peers, "PUT", "/v1/acl/policy/@" + name + "@", "{'Name': '" + name + "'}");
      }
    }
  }

  private static String identity(Case current) {
    String datacenter = current.oneOf("home", "home", "away");
    return current.oneOf(
        ", 'ServiceIdentities': [{'ServiceName': '" + current.oneOf("web", "local") + "'}]",
        ", 'ServiceIdentities': [{'ServiceName': 'sql', 'Datacenters': ['" + datacenter + "']}]",
        ", 'NodeIdentities': [{'NodeName': '%s', 'Datacenter': '%s'}]"
            .formatted(current.oneOf("db1", Peers.NODE), datacenter));
  }

  private boolean policy(Peers peers, Case current, String name, Subject subject)
      throws IOException {
    String rules = AclRuleTexts.generate(current, subject.resources());
    String datacenters = current.chance(10) ? current.oneOf("\"away\"", "\"away\", \"home\"") : "";
    String body =
        "{\"Name\": \"%s\", \"Rules\": %s, \"Datacenters\": [%s]}"
            .formatted(name, Shape.quoted(rules), datacenters);
    current.generatedMembers("Hash");
    current.request("PUT /v1/acl/policy/ID");
    current.input(rules + " " + datacenters);
    Case.Replies replies = client.manage(peers, "PUT", "/v1/acl/policy/@" + name + "@", body);
    current.compare(replies);
    return replies.succeeded();
  }

  private void request(Peers peers, Case current, String form) throws IOException {
    String request = form.replace('\'', '"');
    String node = current.oneOf(values("NODE"));
    request = request.replace("NODE", node);
    for (String word : new TreeSet<>(VALUES.keySet())) {
      request = request.replace(word, current.oneOf(values(word)));
    }
    String[] parts = (request + " ").split(" ", 3);
    if (parts[1].startsWith("/v1/event/list")) {
      // Events arrive asynchronously, and only the latest are kept.
      String name = parts[1].substring(parts[1].indexOf('=') + 1);
      client.alias("@event@", "ID", client.store(peers, "PUT", "/v1/event/fire/" + name, ""));
      await(peers, parts[1], "@event@");
    }
    current.request(name(form));
    current.input(request);
    Case.Replies replies = client.send(peers, SECRET, parts[0], parts[1], parts[2].strip());
    if (!replies.succeeded()) {
      current.compare("status", "" + replies.consul().status(), "" + replies.ours().status());
    } else if (!form.matches(".*/(self|metrics|operator/.*|status/.*)")) {
      current.compare("shown objects", shown(replies.consul()), shown(replies.ours()));
    }
    if (!parts[0].equals("GET")
        && (replies.consul().status() == 200 || replies.ours().status() == 200)) {
      undo(peers, request, node, replies);
    }
  }

  /** The route, and what tells the request from others with that route. */
  private static String name(String form) {
    String route = form.replaceFirst(" [\\[{1].*", "").replaceAll("@.*@", "ID");
    if (form.contains("'Verb'")) {
      return route + form.replaceFirst(".*'Verb': '([a-z-]+)'.*", " $1");
    }
    return form.endsWith("'127.0.0.2'}") ? route + " of an unchanged node" : route;
  }

  private void undo(Peers peers, String request, String node, Case.Replies replies)
      throws IOException {
    if (request.contains("/v1/kv/") || request.contains("\"set\", \"Key\"")) {
      storeKeys(peers);
    } else if (request.contains("/v1/catalog/")) {
      storeNode(peers, node);
    } else if (request.contains("/session/destroy")) {
      client.store(peers, "PUT", "/v1/session/destroy/@" + node + "@", "");
      storeSession(peers, node);
    } else if (request.contains("/session/create")) {
      client.alias("@made@", "ID", replies);
      client.manage(peers, "PUT", "/v1/session/destroy/@made@", "");
    } else if (request.startsWith("POST /v1/query")) {
      client.alias("@made@", "ID", replies);
      client.manage(peers, "DELETE", "/v1/query/@made@", "");
    } else if (request.contains("/agent/service/register")) {
      // Consul's agent goes on writing a service with the token that has registered it.
      client.store(peers, "PUT", "/v1/agent/service/register", LOCAL_SERVICE);
    }
    client.forget("@made@");
  }

  /** The names in an answer. */
  private static String shown(Http.Reply reply) {
    Set<String> names = new TreeSet<>();
    if (!reply.body().isBlank()) {
      Json json = reply.json();
      collect(json, names);
      // The lists of keys and of services have nothing but names.
      json.elements().stream()
          .filter(each -> each.value() instanceof String)
          .forEach(each -> names.add(each.text()));
      json.names().stream().filter(each -> each.matches("[a-z-]+")).forEach(names::add);
    }
    return names.toString();
  }

  private static void collect(Json json, Set<String> names) {
    json.elements().forEach(each -> collect(each, names));
    for (String name : json.names()) {
      if (NAMING_MEMBERS.contains(name)
          && json.get(name).value() instanceof String text
          && !text.isEmpty()) {
        names.add(text);
      }
      collect(json.get(name), names);
    }
  }
}
