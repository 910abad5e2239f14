package io.discovery.api.model;

import io.discovery.api.json.Json;
import io.discovery.catalog.queries.PreparedQuery;
import io.discovery.catalog.queries.QuerySelection;
import io.discovery.catalog.queries.QueryTemplate;
import io.discovery.catalog.values.Versioned;
import io.discovery.localstate.query.QueryReader;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A prepared query.
 *
 * @param token a placeholder if the query has a token
 * @param file the file that declares it, if any
 */
public record QueryJson(
    String id,
    String name,
    String session,
    String token,
    Template template,
    Selection service,
    Dns dns,
    @Json.OmitEmpty String file,
    long createIndex,
    long modifyIndex) {
  /** How the query matches names; the type is empty if it is no template. */
  public record Template(String type, String regexp, boolean removeEmptyTags) {}

  /** Which instances it selects. As in Consul, a list or map that its author left out is null. */
  public record Selection(
      String service,
      Failover failover,
      boolean onlyPassing,
      @Nullable List<String> ignoreCheckIds,
      String near,
      @Nullable List<String> tags,
      @Nullable Map<String, String> nodeMeta,
      @Nullable Map<String, String> serviceMeta,
      boolean connect) {}

  /** The other datacenters that it asks. */
  public record Failover(
      int nearestN,
      @Nullable List<String> datacenters,
      @Json.OmitEmpty List<Target> targets,
      @Json.OmitEmpty boolean merge) {}

  /** A datacenter in the form of newer versions of Consul; the peer is always empty. */
  public record Target(String peer, String datacenter) {}

  /** Its answers in DNS. */
  public record Dns(String ttl) {}

  public static QueryJson of(Versioned<PreparedQuery> stored) {
    PreparedQuery query = stored.value();
    QueryTemplate template = query.template();
    return new QueryJson(
        query.id(),
        query.name(),
        query.session(),
        query.hasToken() ? QueryReader.HIDDEN : "",
        new Template(
            template.enabled() ? QueryTemplate.TYPE : "",
            template.regexp(),
            template.removeEmptyTags()),
        selection(query.selection()),
        new Dns(query.ttl()),
        query.isFromFile() ? query.file() : "",
        stored.createIndex(),
        stored.modifyIndex());
  }

  private static Selection selection(QuerySelection of) {
    boolean asTargets = of.given().contains(QuerySelection.TARGETS);
    List<String> plain = asTargets ? List.of() : of.datacenters();
    List<Target> targets =
        asTargets
            ? of.datacenters().stream().map(each -> new Target("", each)).toList()
            : List.of();
    return new Selection(
        of.service(),
        new Failover(of.nearest(), given(of, "Datacenters", plain), targets, of.merge()),
        of.onlyPassing(),
        given(of, "IgnoreCheckIDs", of.ignoredChecks()),
        of.near(),
        given(of, QuerySelection.TAGS, of.tags()),
        given(of, "NodeMeta", of.nodeMeta()),
        given(of, "ServiceMeta", of.serviceMeta()),
        of.connect());
  }

  private static <T> @Nullable T given(QuerySelection of, String name, T value) {
    return of.given().contains(name) ? value : null;
  }
}
