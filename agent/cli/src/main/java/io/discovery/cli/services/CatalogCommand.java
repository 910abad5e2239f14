package io.discovery.cli.services;

import io.discovery.command.ApiClient;
import io.discovery.command.ApiVerb;
import io.discovery.command.Columns;
import io.discovery.command.JsonValues;
import io.discovery.command.VerbGroup;
import io.discovery.document.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code catalog}: datacenters, nodes and services. */
@Command(
    name = "catalog",
    description = "Lists the datacenters, nodes and services of the cluster.",
    subcommands = {
      CatalogCommand.Datacenters.class,
      CatalogCommand.Nodes.class,
      CatalogCommand.Services.class
    })
public final class CatalogCommand extends VerbGroup {

  @Command(name = "datacenters", description = "Lists the known datacenters.")
  static final class Datacenters extends ApiVerb {

    @Override
    protected void run() {
      JsonValues.items(client().get("/v1/catalog/datacenters").json())
          .forEach(name -> println(JsonValues.text(name)));
    }
  }

  @Command(name = "nodes", description = "Lists the nodes of the catalog.")
  static final class Nodes extends ApiVerb {
    /** Number of characters of a node id that are shown without {@code -detailed}. */
    private static final int SHORT_ID = 8;

    @Option(
        names = "-service",
        paramLabel = "<name>",
        description = "Only nodes with this service.")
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
      List<Value> nodes = new ArrayList<>(JsonValues.items(client().get(path()).json()));
      Map<String, Value> byName = new LinkedHashMap<>();
      if (near.isEmpty()) {
        nodes.sort(Comparator.comparing(node -> JsonValues.text(node, "Node")));
      }
      nodes.forEach(node -> byName.putIfAbsent(JsonValues.text(node, "Node"), node));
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
            String id = JsonValues.text(node, "ID");
            table.row(
                name,
                id.substring(0, Math.min(SHORT_ID, id.length())),
                JsonValues.text(node, "Address"),
                JsonValues.text(node, "Datacenter"));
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
                  JsonValues.text(node, "ID"),
                  JsonValues.text(node, "Address"),
                  JsonValues.text(node, "Datacenter"),
                  JsonValues.pairs(JsonValues.member(node, "TaggedAddresses"), ", "),
                  JsonValues.pairs(JsonValues.member(node, metaKey), ", ")));
      return table;
    }
  }

  @Command(name = "services", description = "Lists the services of the catalog.")
  static final class Services extends ApiVerb {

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
        services.keySet().forEach(this::println);
      }
    }

    private Map<String, List<String>> all() {
      Map<String, List<String>> found = new TreeMap<>();
      StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
      meta.forEach(pair -> query.add("node-meta=" + ApiClient.encode(pair.replaceFirst("=", ":"))));
      JsonValues.members(client().get("/v1/catalog/services" + query).json())
          .forEach((name, itsTags) -> found.put(name, sorted(itsTags)));
      return found;
    }

    private Map<String, List<String>> onNode() {
      Map<String, List<String>> found = new TreeMap<>();
      Value answer = client().get("/v1/catalog/node/" + ApiClient.encode(node)).json();
      JsonValues.members(JsonValues.member(answer, "Services"))
          .values()
          .forEach(
              s -> found.put(JsonValues.text(s, "Service"), sorted(JsonValues.member(s, "Tags"))));
      return found;
    }

    private static List<String> sorted(@Nullable Value tags) {
      return List.copyOf(
          new TreeSet<>(JsonValues.items(tags).stream().map(JsonValues::text).toList()));
    }
  }
}
