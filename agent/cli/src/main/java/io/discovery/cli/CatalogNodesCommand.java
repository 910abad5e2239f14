package io.discovery.cli;

import io.discovery.command.ApiClient;
import io.discovery.command.ApiVerb;
import io.discovery.command.Columns;
import io.discovery.document.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code catalog nodes}. */
@Command(name = "nodes", description = "Lists the nodes of the catalog.")
final class CatalogNodesCommand extends ApiVerb {
  /** Number of characters of a node id that are shown without {@code -detailed}. */
  private static final int SHORT_ID = 8;

  @Option(names = "-service", paramLabel = "<name>", description = "Only nodes with this service.")
  private String service = "";

  @Option(
      names = "-node-meta",
      paramLabel = "<key=value>",
      description = "Only nodes with this metadata; may be repeated.")
  private List<String> meta = new ArrayList<>();

  @Option(
      names = "-near",
      paramLabel = "<node>",
      description = "Sorts by round trip time to this node; _agent means the node of the agent.")
  private String near = "";

  @Option(
      names = "-filter",
      paramLabel = "<expression>",
      description = {"Only nodes that match an expression, such as", "'Meta.os == linux'."})
  private String filter = "";

  @Option(names = "-detailed", description = "Prints full ids, all addresses and metadata.")
  private boolean detailed;

  @Override
  protected void run() {
    List<Value> nodes = new ArrayList<>(Json.items(client().get(path()).json()));
    Map<String, Value> byName = new LinkedHashMap<>();
    if (near.isEmpty()) {
      nodes.sort(Comparator.comparing(node -> Json.text(node, "Node")));
    }
    nodes.forEach(node -> byName.putIfAbsent(Json.text(node, "Node"), node));
    if (byName.isEmpty()) {
      err().println("No nodes match the given query - try expanding your search.");
      return;
    }
    (detailed ? detailed(byName) : standard(byName)).print(out());
  }

  private String path() {
    StringBuilder path = new StringBuilder("/v1/catalog/");
    path.append(service.isEmpty() ? "nodes" : "service/" + ApiClient.encode(service));
    path.append("?near=").append(ApiClient.encode(near));
    if (!filter.isEmpty()) {
      path.append("&filter=").append(ApiClient.encode(filter));
    }
    for (String pair : meta) {
      path.append("&node-meta=").append(ApiClient.encode(pair.replaceFirst("=", ":")));
    }
    return path.toString();
  }

  private static Columns standard(Map<String, Value> nodes) {
    Columns table = new Columns("Node", "ID", "Address", "DC");
    nodes.forEach(
        (name, node) -> {
          String id = Json.text(node, "ID");
          table.row(
              name,
              id.substring(0, Math.min(SHORT_ID, id.length())),
              Json.text(node, "Address"),
              Json.text(node, "Datacenter"));
        });
    return table;
  }

  private Columns detailed(Map<String, Value> nodes) {
    Columns table = new Columns("Node", "ID", "Address", "DC", "TaggedAddresses", "Meta");
    String metaKey = service.isEmpty() ? "Meta" : "NodeMeta";
    nodes.forEach(
        (name, node) ->
            table.row(
                name,
                Json.text(node, "ID"),
                Json.text(node, "Address"),
                Json.text(node, "Datacenter"),
                Json.pairs(Json.member(node, "TaggedAddresses"), ", "),
                Json.pairs(Json.member(node, metaKey), ", ")));
    return table;
  }
}
