package io.discovery.cli;

import io.discovery.command.ApiClient;
import io.discovery.command.ApiVerb;
import io.discovery.command.Columns;
import io.discovery.document.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code catalog services}. */
@Command(name = "services", description = "Lists the services of the catalog.")
final class CatalogServicesCommand extends ApiVerb {

  @Option(names = "-node", paramLabel = "<name>", description = "Only services on this node.")
  private String node = "";

  @Option(names = "-tags", description = "Prints the tags of each service.")
  private boolean tags;

  @Option(
      names = "-node-meta",
      paramLabel = "<key=value>",
      description = "Only services on nodes with this metadata; may be repeated.")
  private List<String> meta = new ArrayList<>();

  @Override
  protected void run() {
    Map<String, List<String>> services = node.isEmpty() ? all() : onNode();
    if (services.isEmpty()) {
      err().println("No services match the given query - try expanding your search.");
      return;
    }
    if (tags) {
      Columns table = Columns.plain();
      services.forEach((name, itsTags) -> table.row(name, String.join(",", itsTags)));
      table.print(out());
    } else {
      services.keySet().forEach(out()::println);
    }
  }

  private Map<String, List<String>> all() {
    Map<String, List<String>> found = new TreeMap<>();
    StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
    meta.forEach(pair -> query.add("node-meta=" + ApiClient.encode(pair.replaceFirst("=", ":"))));
    Json.members(client().get("/v1/catalog/services" + query).json())
        .forEach((name, itsTags) -> found.put(name, sorted(itsTags)));
    return found;
  }

  private Map<String, List<String>> onNode() {
    Map<String, List<String>> found = new TreeMap<>();
    Value answer = client().get("/v1/catalog/node/" + ApiClient.encode(node)).json();
    Json.members(Json.member(answer, "Services"))
        .values()
        .forEach(s -> found.put(Json.text(s, "Service"), sorted(Json.member(s, "Tags"))));
    return found;
  }

  private static List<String> sorted(@Nullable Value tags) {
    return List.copyOf(new TreeSet<>(Json.items(tags).stream().map(Json::text).toList()));
  }
}
