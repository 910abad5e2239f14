package io.discovery.migration.verbs;

import io.discovery.api.http.PercentEncoding;
import io.discovery.api.json.Json;
import io.discovery.api.json.Json.OmitEmpty;
import io.discovery.migration.verbs.ConsulState.Query;
import io.discovery.migration.verbs.ImportRun.Outcome;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Imports prepared queries with their ids, which clients and DNS names may contain. */
record QueryImport(ImportRun run) {
  private static final String KIND = "queries";
  private static final String HIDDEN = "<hidden>";

  private record Content(
      String name,
      String token,
      @OmitEmpty Json.@Nullable Raw service,
      @OmitEmpty Json.@Nullable Raw dns,
      @OmitEmpty Json.@Nullable Raw template) {}

  void copy(ConsulState state) {
    run.kinds(KIND);
    if (state.queries.isEmpty()) {
      return;
    }
    Map<String, Query> existing =
        ImportRun.by(Query::id, run.ours.get("/v1/query").list(Query.class));
    for (Query each : state.queries) {
      String id = each.id();
      String name = each.name().isEmpty() ? id : each.name();
      Query ours = existing.get(id);
      Outcome outcome = Outcome.of(compared(each), ours == null ? null : compared(ours));
      if (!each.session().isEmpty()) {
        run.omitted(
            "temporary prepared queries: Consul deletes them together with their session", name);
      } else if (outcome != Outcome.EQUAL && each.token().equals(HIDDEN)) {
        String why =
            "Consul hides the query's token; give a management token with -consul-token-file";
        run.count(KIND, name, outcome, why);
      } else {
        String path = "/v1/query/" + PercentEncoding.encode(id) + "?create";
        run.write(KIND, name, outcome, path, content(each, each.token()));
      }
    }
  }

  private static Content content(Query of, String token) {
    return new Content(
        of.name(),
        token,
        Normalized.of(of.service()),
        Normalized.of(of.dns()),
        Normalized.of(of.template()));
  }

  /** Only a hash of a query's token is stored here, so only its presence can be compared. */
  private static Content compared(Query of) {
    return content(of, of.token().isEmpty() ? "" : HIDDEN);
  }
}
