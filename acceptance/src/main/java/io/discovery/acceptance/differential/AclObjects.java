package io.discovery.acceptance.differential;

import static io.discovery.acceptance.differential.Shape.flag;
import static io.discovery.acceptance.differential.Shape.list;
import static io.discovery.acceptance.differential.Shape.literals;
import static io.discovery.acceptance.differential.Shape.member;
import static io.discovery.acceptance.differential.Shape.number;
import static io.discovery.acceptance.differential.Shape.struct;
import static io.discovery.acceptance.differential.Shape.text;

import io.discovery.acceptance.Http;
import io.discovery.acceptance.Json;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates, reads, updates, clones, lists and deletes policies, roles and tokens. */
final class AclObjects {
  private static final String ACCESSOR = "aaaaaaaa-1111-4111-8111-111111111111";
  private static final String SECRET = "bbbbbbbb-2222-4222-8222-222222222222";
  private static final String UNKNOWN = "cccccccc-3333-4333-8333-333333333333";
  private static final String RESERVED = "00000000-0000-0000-0000-0000000000";

  private static final Shape DESCRIPTION = text("for the shop", "<b>ü</b> & \"more\"\n");
  private static final Shape DATACENTERS = list(text("home", "home", "away", "Home"));
  private static final Shape NAME =
      mostly("made", "Made_2-x", "alpha", "STAFF", "a b", "team/web", "builtin/x", "n".repeat(129));
  private static final Shape IDENTITY = mostly("web", "db", "db", "a_b-1", "Web", "web.lan");
  private static final Shape POLICY_LINKS =
      links(
          mostly("@alpha@", "@beta@", RESERVED + "01", UNKNOWN, "x"),
          mostly("alpha", "BETA", "none"));
  private static final Shape.Member SERVICES =
      member(
          "ServiceIdentities",
          35,
          list(
              struct(member("ServiceName", 98, IDENTITY), member("Datacenters", 35, DATACENTERS))));
  private static final Shape.Member NODES =
      member(
          "NodeIdentities",
          25,
          list(
              struct(
                  member("NodeName", 98, IDENTITY),
                  member("Datacenter", 98, text("home", "away")))));

  private static final Shape POLICY =
      stored(
          member("ID", 6, text("@new@", UNKNOWN)),
          member("Name", 98, NAME),
          member(
              "Rules",
              80,
              mostly("key \"a\" { policy = \"read\" }", "{\"acl\": \"read\"}", " ", "key {")),
          member("Datacenters", 30, DATACENTERS));
  private static final Shape ROLE =
      stored(
          member("ID", 6, text("@new@", UNKNOWN)),
          member("Name", 98, NAME),
          member("Policies", 50, POLICY_LINKS),
          SERVICES,
          NODES);

  private final Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
  private final String inAMonth = now.plus(30, ChronoUnit.DAYS).toString();
  private final Shape token =
      stored(
          member("AccessorID", 25, mostly(ACCESSOR, "x", RESERVED + "07", Peers.MANAGEMENT_TOKEN)),
          member("SecretID", 25, mostly(SECRET, "x", "anonymous", Peers.MANAGEMENT_TOKEN)),
          member("Policies", 50, POLICY_LINKS),
          member("Roles", 25, links(mostly("@staff@", UNKNOWN), mostly("staff", "Staff", "none"))),
          SERVICES,
          NODES,
          member("Local", 25, flag()),
          member(
              "ExpirationTTL",
              15,
              literals(
                  "\"0s\"",
                  "\"1h\"",
                  "\"1h\"",
                  "3600000000000",
                  "\"30s\"",
                  "\"48h\"",
                  "\"-1h\"",
                  "\"x\"")),
          member(
              "ExpirationTime",
              12,
              text(
                  now.plus(12, ChronoUnit.HOURS).toString(),
                  "0001-01-01T00:00:00Z",
                  "2001-01-01T00:00:00Z",
                  inAMonth)),
          member("CreateTime", 10, text("0001-01-01T00:00:00Z", "2020-01-01T00:00:00+01:00")),
          member("Rules", 2, text("key \"\" { policy = \"read\" }")),
          member("Type", 2, text("client")),
          member("AuthMethod", 2, text("kubernetes")));

  private final AclClient client;

  AclObjects(AclClient client) {
    this.client = client;
  }

  /** A text that has the first value in most cases. */
  private static Shape mostly(String usual, String... others) {
    return text(
        Stream.concat(Collections.nCopies(3 * others.length, usual).stream(), Stream.of(others))
            .toArray(String[]::new));
  }

  private static Shape links(Shape id, Shape name) {
    return list(struct(member("ID", 45, id), member("Name", 90, name)));
  }

  /** A struct that also has the members which all three kinds have. */
  private static Shape stored(Shape.Member... own) {
    Stream<Shape.Member> common =
        Stream.of(
            member("Description", 50, DESCRIPTION),
            member("Hash", 8, text("YWJj")),
            member("CreateIndex", 8, number(7)),
            member("ModifyIndex", 8, number(7)),
            member("Namespace", 1, text("default")));
    return struct(Stream.concat(Stream.of(own), common).toArray(Shape.Member[]::new));
  }

  void prepare(Peers peers) throws IOException {
    for (String name : List.of("alpha", "beta")) {
      client.alias(
          "@" + name + "@",
          "ID",
          client.store(peers, "PUT", "/v1/acl/policy", "{'Name': '" + name + "'}"));
    }
    client.alias("@staff@", "ID", client.store(peers, "PUT", "/v1/acl/role", "{'Name': 'staff'}"));
    client.alias("@manager@", "AccessorID", client.store(peers, "GET", "/v1/acl/token/self", ""));
  }

  void run(Peers peers, Case current) throws IOException {
    current.generatedMembers("Hash", "CreateTime");
    Run run = new Run(peers, current, client);
    switch (current.random().nextInt(10)) {
      case 0, 1 -> run.named("policy", "policies", POLICY);
      case 2, 3, 4 -> run.named("role", "roles", ROLE);
      case 5 -> run.otherIds();
      default -> run.token(token, inAMonth);
    }
    client.forget("@new@", "@secret@", "@copy@", "@copy-secret@");
  }

  private record Run(Peers peers, Case current, AclClient client) {
    /** A case has one generated body, so that its traits are those of the compared request. */
    void named(String kind, String plural, Shape shape) throws IOException {
      boolean update = current.chance(40);
      String body = shape.generate(current);
      String first = update ? "{\"Name\": \"made\", \"Description\": \"old\"}" : body;
      Case.Replies written = client.alias("@new@", "ID", send("PUT", kind, first));
      current.compare(written);
      if (update) {
        written = exchange("PUT", kind + "/@new@", body);
      }
      if (written.succeeded()) {
        exchange("GET", kind + "/@new@", "");
        exchange("GET", kind + "/name/" + current.oneOf("made", "MADE"), "");
        if (current.chance(30)) {
          list(plural + current.oneOf("", "?policy=@alpha@"), "Name");
        }
      }
      delete(kind, "@new@", written.succeeded());
    }

    void token(Shape shape, String inAMonth) throws IOException {
      String action = current.oneOf("", "", "", "/@new@", "/@new@", "/@new@/clone");
      String body = shape.generate(current);
      if (body.toLowerCase(Locale.ROOT).contains("expirationttl")) {
        current.generatedMembers("ExpirationTime");
      }
      if (body.contains(inAMonth)) {
        current.trait("ExpirationTime in a month");
      }
      String plain =
          """
          {"AccessorID": "%s", "SecretID": "%s", "Description": "old", "Local": %s,
           "Policies": [{"Name": "beta"}], "ServiceIdentities": [{"ServiceName": "old"}]}\
          """
              .formatted(ACCESSOR, SECRET, !action.isEmpty() && local());
      Case.Replies written =
          created("@new@", "@secret@", send("PUT", "token", action.isEmpty() ? body : plain));
      if (action.endsWith("clone")) {
        cloneToken(body);
      } else if (!action.isEmpty()) {
        written = exchange("PUT", "token" + action, body);
      }
      if (written.succeeded()) {
        exchange("GET", "token/@new@", "");
        current.request("GET /v1/acl/token/self");
        current.compare(client.send(peers, "@secret@", "GET", "/v1/acl/token/self", ""));
        if (current.chance(25)) {
          cloneToken(current.oneOf("{}", "{\"Description\": \"copy\"}"));
        } else if (current.chance(40)) {
          list(
              "tokens" + current.oneOf("", "?policy=@alpha@", "?role=@staff@", "?authmethod=x"),
              "AccessorID");
        }
      }
      delete("token", "@new@", written.succeeded());
    }

    private boolean local() {
      boolean local = current.chance(15);
      if (local) {
        current.trait("a local token");
      }
      return local;
    }

    private void cloneToken(String body) throws IOException {
      created("@copy@", "@copy-secret@", send("PUT", "token/@new@/clone", body));
      delete("token", "@copy@", false);
    }

    private Case.Replies created(String accessor, String secret, Case.Replies replies) {
      Case.Replies aliased = client.alias(accessor, "AccessorID", replies);
      if (replies.succeeded()) {
        aliased = client.alias(secret, "SecretID", aliased);
      }
      current.compare(aliased);
      return aliased;
    }

    /** Objects that are built in or do not exist. */
    void otherIds() throws IOException {
      String kind = current.oneOf("policy", "role", "token");
      String builtIn = RESERVED + (kind.equals("token") ? "02" : "01");
      String id = current.oneOf(UNKNOWN, UNKNOWN, "x", "", builtIn, builtIn);
      String method =
          id.isEmpty() ? current.oneOf("GET", "DELETE") : current.oneOf("GET", "PUT", "DELETE");
      boolean clone =
          method.equals("PUT") && kind.equals("token") && !id.equals(builtIn) && current.chance(50);
      current.trait(
          id.equals(builtIn)
              ? "a built-in ID"
              : id.equals("x") ? "an ID that is no UUID" : "an unknown ID");
      String body =
          kind.equals("token") ? "{\"Description\": \"Anonymous Token\"}" : "{\"Name\": \"made\"}";
      Case.Replies replies =
          send(method, kind + "/" + id + (clone ? "/clone" : ""), method.equals("PUT") ? body : "");
      current.request(method + " /v1/acl/" + kind + "/ID" + (clone ? "/clone" : ""));
      current.compare(replies);
    }

    private void delete(String kind, String alias, boolean compared) throws IOException {
      Case.Replies replies = send("DELETE", kind + "/" + alias, "");
      if (compared) {
        current.compare(replies);
        exchange("GET", kind + "/" + alias, "");
      }
    }

    /** Lists are in the order of generated ids, so their entries are compared by a member. */
    private void list(String path, String key) throws IOException {
      Case.Replies replies = send("GET", path, "");
      if (replies.succeeded()) {
        current.compare("", byMember(replies.consul(), key), byMember(replies.ours(), key));
      } else {
        current.compare(replies);
      }
    }

    private static Json byMember(Http.Reply reply, String key) {
      Map<String, @Nullable Object> entries = new TreeMap<>();
      reply.json().elements().forEach(each -> entries.put(each.get(key).text(), each.value()));
      return reply.json().value() instanceof List ? new Json(entries) : reply.json();
    }

    private Case.Replies exchange(String method, String path, String body) throws IOException {
      Case.Replies replies = send(method, path, body);
      current.compare(replies);
      return replies;
    }

    private Case.Replies send(String method, String path, String body) throws IOException {
      String route =
          path.replaceAll("\\?.*", "").replaceAll("@.*@", "ID").replaceAll("name/.*", "name/NAME");
      current.request(method + " /v1/acl/" + route);
      current.input(method + " " + path + " " + body);
      return client.manage(peers, method, "/v1/acl/" + path, body);
    }
  }
}
