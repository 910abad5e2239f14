package io.discovery.cli.services;

import io.discovery.api.http.PercentEncoding;
import io.discovery.api.model.CatalogJson.InstanceJson;
import io.discovery.api.model.CatalogJson.NodeJson;
import io.discovery.api.model.CatalogJson.NodeServicesJson;
import io.discovery.command.ApiVerb;
import io.discovery.command.Columns;
import io.discovery.command.FormatOption;
import io.discovery.command.Progress;
import io.discovery.command.VerbGroup;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.core.type.TypeReference;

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
  /** The parameters for the values of {@code -node-meta}, each with a leading ampersand. */
  private static String metaQuery(List<String> pairs) {
    return pairs.stream()
        .map(pair -> "&node-meta=" + PercentEncoding.encode(pair.replaceFirst("=", ":")))
        .collect(Collectors.joining());
  }

  @Command(name = "datacenters", description = "Lists the known datacenters.")
  static final class Datacenters extends ApiVerb {

    @Mixin private FormatOption format;

    @Override
    protected void run() {
      List<String> names = client().get("/v1/catalog/datacenters").list(String.class);
      format.print(names, () -> names.forEach(this::println));
    }
  }

  @Command(name = "nodes", description = "Lists the nodes of the catalog.")
  static final class Nodes extends ApiVerb {
    /** Number of characters of a node id that are shown without {@code -detailed}. */
    private static final int SHORT_ID = 8;

    @Mixin private FormatOption format;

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
        description =
            "Sorts by round trip time to the given node. Write _agent for the agent's own node.")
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
      Map<String, NodeJson> nodes = near.isEmpty() ? new TreeMap<>() : new LinkedHashMap<>();
      try (Progress progress = Progress.on(err())) {
        read(progress.counting("Entries read", each -> nodes.putIfAbsent(each.node(), each)));
      }
      if (format.isJson()) {
        format.printJson(nodes.values());
        return;
      }
      if (nodes.isEmpty()) {
        warn("No nodes match the given query - try expanding your search.");
        return;
      }
      (detailed ? detailed(nodes.values()) : standard(nodes.values())).print(out());
    }

    private void read(Consumer<NodeJson> each) {
      String query =
          "?near="
              + PercentEncoding.encode(near)
              + (filter.isEmpty() ? "" : "&filter=" + PercentEncoding.encode(filter))
              + metaQuery(meta);
      if (service.isEmpty()) {
        client().forEach("/v1/catalog/nodes" + query, NodeJson.class, each);
      } else {
        String path = "/v1/catalog/service/" + PercentEncoding.encode(service) + query;
        client().forEach(path, InstanceJson.class, instance -> each.accept(nodeOf(instance)));
      }
    }

    private static NodeJson nodeOf(InstanceJson of) {
      return new NodeJson(
          of.id(),
          of.node(),
          of.address(),
          of.datacenter(),
          of.taggedAddresses(),
          of.nodeMeta(),
          0,
          0);
    }

    private static Columns standard(Collection<NodeJson> nodes) {
      Columns table = new Columns("Node", "ID", "Address", "DC");
      for (NodeJson each : nodes) {
        String id = each.id().substring(0, Math.min(SHORT_ID, each.id().length()));
        table.row(each.node(), id, each.address(), each.datacenter());
      }
      return table;
    }

    private static Columns detailed(Collection<NodeJson> nodes) {
      Columns table = new Columns("Node", "ID", "Address", "DC", "TaggedAddresses", "Meta");
      for (NodeJson each : nodes) {
        String addresses = Columns.pairs(each.taggedAddresses(), ", ");
        String meta = Columns.pairs(each.meta(), ", ");
        table.row(each.node(), each.id(), each.address(), each.datacenter(), addresses, meta);
      }
      return table;
    }
  }

  @Command(name = "services", description = "Lists the services of the catalog.")
  static final class Services extends ApiVerb {

    @Mixin private FormatOption format;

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
      Map<String, List<String>> services = new TreeMap<>(node.isEmpty() ? all() : onNode());
      if (format.isJson()) {
        format.printJson(services);
        return;
      }
      if (services.isEmpty()) {
        warn("No services match the given query - try expanding your search.");
        return;
      }
      if (tags) {
        Columns table = Columns.plain();
        services.forEach(
            (name, itsTags) -> table.row(name, String.join(",", new TreeSet<>(itsTags))));
        table.print(out());
      } else {
        services.keySet().forEach(this::println);
      }
    }

    private Map<String, List<String>> all() {
      String query = metaQuery(meta).replaceFirst("&", "?");
      return client().get("/v1/catalog/services" + query).as(new TypeReference<>() {});
    }

    private Map<String, List<String>> onNode() {
      Map<String, List<String>> found = new HashMap<>();
      client()
          .get("/v1/catalog/node/" + PercentEncoding.encode(node))
          .as(new TypeReference<Optional<NodeServicesJson>>() {})
          .ifPresent(of -> of.services().values().forEach(s -> found.put(s.service(), s.tags())));
      return found;
    }
  }
}
