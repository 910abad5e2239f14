package io.discovery.api;

import io.discovery.acl.Permissions;
import io.discovery.acl.Requirement;
import io.discovery.catalog.AclRule.Resource;
import io.discovery.catalog.PreparedQuery;
import io.discovery.catalog.QuerySelection;
import io.discovery.catalog.QueryTemplate;
import io.discovery.catalog.Topic;
import io.discovery.catalog.Versioned;
import io.discovery.localstate.query.QueryReader;
import java.io.IOException;
import java.util.List;
import java.util.SortedMap;
import java.util.regex.Pattern;

/** Reads the definitions of prepared queries. */
final class QueryReads {
  static final String NOT_FOUND = "Query not found";

  /** Shows all queries, also those that only their secret id protects. */
  static final Requirement MANAGEMENT = Requirement.write(Resource.ACL, "");

  private static final Pattern UUID =
      Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

  private QueryReads() {}

  static CatalogRead list(HttpExchange exchange) {
    return read(
        (snapshot, out) -> {
          Permissions permissions = exchange.grant().effective();
          boolean all = permissions.allows(MANAGEMENT);
          out.list();
          for (Versioned<PreparedQuery> each : snapshot.queries().byId().values()) {
            if (all || (each.value().isNamed() && permissions.allows(toRead(each.value())))) {
              query(out, each);
            }
          }
          return ResponseContent.json(out.endList());
        });
  }

  static CatalogRead one(HttpExchange exchange) {
    String id = id(exchange, "");
    return read(
        (snapshot, out) -> {
          Versioned<PreparedQuery> found = snapshot.queries().withId(id);
          if (found == null) {
            throw HttpProblem.notFound(NOT_FOUND);
          }
          if (found.value().isNamed() && !exchange.grant().effective().allows(MANAGEMENT)) {
            exchange.require(toRead(found.value()));
          }
          query(out.list(), found);
          return ResponseContent.json(out.endList());
        });
  }

  /**
   * The id in the path.
   *
   * @param context how Consul's refusal of another text begins
   */
  static String id(HttpExchange exchange, String context) {
    String id = exchange.tail();
    if (!UUID.matcher(id).matches()) {
      throw HttpProblem.asConsul(
          context
              + "failed prepared query lookup: index error: UUID must be 36 characters; write the"
              + " ID that /v1/query/NAME/explain shows");
    }
    return id;
  }

  static Requirement toRead(PreparedQuery query) {
    return Requirement.read(Resource.QUERY, query.name());
  }

  private static CatalogRead read(CatalogRead.Body body) {
    return new CatalogRead(List.of(new Topic.Queries()), CatalogRead.Part.QUERIES, body);
  }

  static void query(JsonText out, Versioned<PreparedQuery> stored) throws IOException {
    PreparedQuery query = stored.value();
    out.object()
        .text("ID", query.id())
        .text("Name", query.name())
        .text("Session", query.session())
        .text("Token", query.hasToken() ? QueryReader.HIDDEN : "");
    out.name("Template")
        .object()
        .text("Type", query.template().enabled() ? QueryTemplate.TYPE : "")
        .text("Regexp", query.template().regexp())
        .flag("RemoveEmptyTags", query.template().removeEmptyTags())
        .end();
    selection(out.name("Service"), query.selection());
    dns(out, query);
    if (query.isFromFile()) {
      out.text("File", query.file());
    }
    out.number("CreateIndex", stored.createIndex())
        .number("ModifyIndex", stored.modifyIndex())
        .end();
  }

  static void dns(JsonText out, PreparedQuery query) throws IOException {
    out.name("DNS").object().text("TTL", query.ttl()).end();
  }

  private static void selection(JsonText out, QuerySelection of) throws IOException {
    out.object().text("Service", of.service());
    out.name("Failover").object().number("NearestN", of.nearest());
    list(out, of, "Datacenters", of.datacenters());
    if (of.merge()) {
      out.flag("Merge", true);
    }
    out.end().flag("OnlyPassing", of.onlyPassing());
    list(out, of, "IgnoreCheckIDs", of.ignoredChecks());
    out.text("Near", of.near());
    list(out, of, QuerySelection.TAGS, of.tags());
    map(out, of, "NodeMeta", of.nodeMeta());
    map(out, of, "ServiceMeta", of.serviceMeta());
    out.flag("Connect", of.connect()).end();
  }

  private static void list(JsonText out, QuerySelection of, String name, List<String> values)
      throws IOException {
    var _ = of.given().contains(name) ? out.texts(name, values) : out.name(name).none();
  }

  private static void map(
      JsonText out, QuerySelection of, String name, SortedMap<String, String> values)
      throws IOException {
    var _ = of.given().contains(name) ? out.texts(name, values) : out.name(name).none();
  }
}
