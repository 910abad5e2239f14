package io.discovery.migration.verbs;

import io.discovery.command.ApiClient;
import io.discovery.command.JsonValues;
import io.discovery.document.Value;
import io.discovery.migration.verbs.ImportRun.Outcome;
import java.util.Map;

/** Imports prepared queries with their ids, which clients and DNS names may contain. */
final class QueryImport {
  private static final String KIND = "queries";
  private static final String HIDDEN = "<hidden>";

  private final ImportRun run;

  QueryImport(ImportRun run) {
    this.run = run;
  }

  void copy(ConsulState state) {
    run.kinds(KIND);
    if (state.queries.isEmpty()) {
      return;
    }
    Map<String, Value> existing =
        JsonEntries.by("ID", JsonValues.items(run.ours.get("/v1/query").json()));
    for (Value each : state.queries) {
      String id = JsonValues.text(each, "ID");
      String name = JsonValues.text(each, "Name").isEmpty() ? id : JsonValues.text(each, "Name");
      Value ours = existing.get(id);
      Outcome outcome = Outcome.of(compared(each), ours == null ? null : compared(ours));
      if (!JsonValues.text(each, "Session").isEmpty()) {
        run.omitted("prepared queries that end with their session", name);
      } else if (outcome != Outcome.EQUAL && JsonValues.text(each, "Token").equals(HIDDEN)) {
        String why = "Consul hides its token; give a management token with -consul-token-file";
        run.count(KIND, name, outcome, why);
      } else {
        String path = "/v1/query/" + ApiClient.encode(id) + "?create";
        run.write(KIND, name, outcome, path, content(each));
      }
    }
  }

  private static Value content(Value of) {
    return JsonEntries.only(of, "Name", "Token", "Service", "DNS", "Template");
  }

  /** Only a hash of a query's token is stored here, so only its presence can be compared. */
  private static Value compared(Value of) {
    boolean hasToken = !JsonValues.text(of, "Token").isEmpty();
    return content(JsonEntries.with(of, "Token", JsonEntries.text(hasToken ? HIDDEN : "")));
  }
}
