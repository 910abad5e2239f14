package io.discovery.migration.verbs;

import io.discovery.api.http.PercentEncoding;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Mirrored;
import io.discovery.command.ApiException;
import io.discovery.command.Response;
import io.discovery.migration.consul.ConsulJson;
import io.discovery.migration.consul.ConsulJson.CheckEntry;
import io.discovery.migration.consul.ConsulJson.InstanceEntry;
import io.discovery.migration.consul.ConsulJson.NodeEntry;
import io.discovery.migration.consul.ConsulJson.ServiceEntry;
import io.discovery.migration.consul.ConsulJson.WeightsEntry;
import io.discovery.migration.verbs.ConsulState.Query;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The questions of {@code compare}, and how two answers to each differ. */
final class Comparison {
  private static final String SERVERS = "consul";

  /**
   * From this many records on, an answer may be a random part of all: one that does not fit into 64
   * KiB with its additional records is cut without the flag for that. The health list shows all.
   */
  private static final int MANY_SERVICES = 200;

  private static final int MANY_ADDRESSES = 1_000;

  /** Reads a path of the HTTP API. */
  interface Api {
    Response get(String path);
  }

  /** Thrown by an {@link Api} that lists a name, but cannot be asked for it. */
  static final class RefusedName extends ApiException {
    private static final long serialVersionUID = 1L;

    RefusedName(String message) {
      super(message);
    }
  }

  /** Consul or discovery. */
  record Side(Api api, DnsProbe dns) {}

  /** A question; each call of {@code differences} asks both sides again. */
  record Question(String title, Supplier<List<String>> differences) {}

  private final Side consul;
  private final Side discovery;
  private final String domain;
  private final SortedSet<String> truncated = new TreeSet<>();
  private final SortedSet<String> refusedNames = new TreeSet<>();

  Comparison(Side consul, Side discovery, String domain) {
    if (!DnsProbe.isName(domain)) {
      throw new ApiException(
          "\"" + domain + "\" is not a DNS domain; specify a domain with -domain.");
    }
    this.consul = consul;
    this.discovery = discovery;
    this.domain = domain;
  }

  /** The questions whose answers did not fit into a DNS message. */
  SortedSet<String> truncated() {
    return truncated;
  }

  /** The services for which no client can ask Consul. */
  SortedSet<String> refusedNames() {
    return refusedNames;
  }

  /** The questions for all services, tags and nodes of either side, and for Consul's queries. */
  List<Question> questions() {
    SortedMap<String, SortedSet<String>> services = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    SortedSet<String> nodes = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    for (Side side : List.of(consul, discovery)) {
      ConsulJson.services(side.api().get("/v1/catalog/services"))
          .forEach(
              (name, tags) -> services.computeIfAbsent(name, _ -> new TreeSet<>()).addAll(tags));
      List<NodeEntry> names = side.api().get("/v1/catalog/nodes").list(NodeEntry.class);
      if (names.isEmpty()) {
        // Two empty catalogs would be equal.
        throw new ApiException(
            "Cannot compare: %s shows no node; give a token that may read all nodes and services."
                .formatted(side.equals(consul) ? "Consul" : "discovery"));
      }
      names.forEach(each -> nodes.add(each.node()));
    }
    services.remove(SERVERS);
    List<Question> questions = new ArrayList<>();
    services.forEach((name, tags) -> {
      questions.add(new Question("health of " + name, () -> health(name)));
      ask(questions, name + ".service", DnsProbe.Type.values());
      tags.forEach(tag -> ask(questions, tag + "." + name + ".service", DnsProbe.Type.SRV));
    });
    nodes.forEach(name -> ask(questions, name + ".node", DnsProbe.Type.A, DnsProbe.Type.AAAA));
    for (Query query : consul.api().get("/v1/query").list(Query.class)) {
      // A template has no name of its own to ask for, and a query of a session is not imported.
      if (query.session().isEmpty() && Normalized.of(query.template()) == null) {
        ask(questions, query.name() + ".query", DnsProbe.Type.SRV);
      }
    }
    return questions;
  }

  private void ask(List<Question> questions, String relative, DnsProbe.Type... types) {
    String name = relative + "." + domain;
    for (DnsProbe.Type type : DnsProbe.isName(name) ? types : new DnsProbe.Type[0]) {
      questions.add(new Question(name + " " + type, () -> dns(name, type)));
    }
  }

  private List<String> dns(String name, DnsProbe.Type type) {
    DnsProbe.Answer theirs = consul.dns().ask(name, type);
    DnsProbe.Answer ours = discovery.dns().ask(name, type);
    int many = type == DnsProbe.Type.SRV ? MANY_SERVICES : MANY_ADDRESSES;
    boolean cut =
        Math.min(theirs.records().size(), ours.records().size()) >= many
            && !theirs.records().equals(ours.records());
    if (cut || theirs.truncated() || ours.truncated()) {
      truncated.add(name + " " + type);
      return List.of();
    }
    return onlyOne(theirs.records(), ours.records());
  }

  private static List<String> onlyOne(Set<String> theirs, Set<String> ours) {
    return Stream.concat(
            theirs.stream().filter(each -> !ours.contains(each)).map("only Consul:    "::concat),
            ours.stream().filter(each -> !theirs.contains(each)).map("only discovery: "::concat))
        .toList();
  }

  private List<String> health(String service) {
    SortedMap<String, Map<String, String>> theirs;
    try {
      theirs = instances(consul, service);
    } catch (RefusedName e) {
      refusedNames.add(service);
      return List.of();
    }
    SortedMap<String, Map<String, String>> ours = instances(discovery, service);
    List<String> lines = new ArrayList<>(onlyOne(theirs.keySet(), ours.keySet()));
    theirs.forEach((instance, fields) -> {
      Map<String, String> others = ours.getOrDefault(instance, fields);
      fields.forEach((field, value) -> {
        if (!value.equals(others.get(field))) {
          lines.add(
              "%s: %s is %s in Consul, and %s in discovery"
                  .formatted(instance, field, value, others.get(field)));
        }
      });
    });
    return lines;
  }

  /** What clients use of each instance, by node and id. */
  private static SortedMap<String, Map<String, String>> instances(Side side, String name) {
    SortedMap<String, Map<String, String>> instances = new TreeMap<>();
    for (InstanceEntry entry :
        side.api()
            .get("/v1/health/service/" + PercentEncoding.encode(name))
            .list(InstanceEntry.class)) {
      ServiceEntry service = entry.service();
      if (!service.kind().isEmpty()) {
        // Proxies and gateways of the service mesh have no health list here.
        continue;
      }
      CheckStatus status =
          entry.checks().stream()
              .map(CheckEntry::health)
              .reduce(CheckStatus.PASSING, CheckStatus::worst);
      Map<String, String> meta = new HashMap<>(service.meta());
      meta.remove(Mirrored.SOURCE, "consul");
      String address = service.address();
      WeightsEntry weights = service.weights();
      Map<String, String> fields = new TreeMap<>();
      fields.put("the status", status.wireName());
      fields.put("the address", address.isEmpty() ? entry.node().address() : address);
      fields.put("the port", Long.toString(service.port()));
      fields.put("the list of tags", new TreeSet<>(service.tags()).toString());
      fields.put("the meta", new TreeMap<>(meta).toString());
      fields.put(
          "the weight",
          weights == null
              ? "{}"
              : "{Passing=%s, Warning=%s}".formatted(weights.passing(), weights.warning()));
      instances.put(service.id() + " on " + entry.node().node().toLowerCase(Locale.ROOT), fields);
    }
    return instances;
  }
}
