package io.discovery.templates;

import io.discovery.api.json.Json;
import io.discovery.catalog.values.Addresses;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.document.secret.Secret;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Data that a template declares.
 *
 * @param name of the service, query, key or prefix. Like a tag, it may have Mustache variables
 * @param datacenter empty for the agent's own, or {@link #ALL_DATACENTERS}
 * @param healthy whether only the instances count that DNS answers
 * @param includeAbsent whether absent instances count, too
 * @param minInstances with fewer instances or keys, the file stays as it is
 * @param failover whether a query also selects in other datacenters
 */
record Source(
    Kind kind,
    String name,
    String datacenter,
    List<String> tags,
    String filter,
    boolean healthy,
    boolean onlyPassing,
    boolean includeAbsent,
    int minInstances,
    boolean failover,
    KeyOptions keys) {
  static final String ALL_DATACENTERS = "*";

  /**
   * How keys become values.
   *
   * @param fallback the value of a missing key; null if it must exist
   * @param tree whether a prefix is nested maps instead of a list
   * @param open whether a prefix is an {@link OpenPrefix}
   */
  record KeyOptions(
      @Nullable Secret fallback, Syntax syntax, boolean tree, Only only, boolean open) {
    static final KeyOptions NONE = new KeyOptions(null, Syntax.TEXT, false, Only.ALL, false);

    /** Whether the names of the fields are unknown until the keys are read. */
    boolean hasOwnShape() {
      return tree || syntax != Syntax.TEXT;
    }
  }

  /** What the list of a prefix has: all keys below it, or its own keys, or its own folders. */
  enum Only {
    ALL,
    KEYS,
    FOLDERS
  }

  /** The syntax of a key's value. */
  enum Syntax {
    TEXT,
    JSON,
    YAML
  }

  /** Whether a drain takes an instance out of it. */
  boolean isPool() {
    return kind == Kind.QUERY || (kind.hasInstances() && healthy);
  }

  /** Whether other data completes this name or tag. */
  static boolean hasVariables(String text) {
    return text.contains("{{");
  }

  /** What the servers are asked for: with variables, everything that they could stand for. */
  Selector selector(boolean dnsOnlyPassing) {
    boolean strict = onlyPassing || dnsOnlyPassing;
    List<String> fixedTags = tags.stream().filter(each -> !hasVariables(each)).toList();
    if (hasVariables(name)) {
      Kind wider = kind == Kind.SERVICE ? Kind.SERVICES : Kind.PREFIX;
      return new Selector(
          wider,
          name.substring(0, name.indexOf("{{")),
          fixedTags,
          filter,
          healthy,
          strict,
          List.of(),
          includeAbsent);
    }
    return new Selector(kind, name, fixedTags, filter, healthy, strict, List.of(), includeAbsent);
  }

  /** What is selected. The names in lower case are keys of a declaration. */
  enum Kind {
    SERVICE,
    QUERY,
    NODES,
    KEY,
    PREFIX,
    SERVICES;

    String key() {
      return name().toLowerCase(Locale.ROOT);
    }

    boolean hasInstances() {
      return this == SERVICE || this == QUERY || this == SERVICES;
    }
  }

  /**
   * A selection from the catalog of one datacenter.
   *
   * @param name for {@link Kind#SERVICES}, the beginning of their names
   */
  record Selector(
      Kind kind,
      String name,
      List<String> tags,
      String filter,
      boolean healthy,
      @Json.OmitEmpty boolean onlyPassing,
      @Json.OmitEmpty List<String> ignoredChecks,
      @Json.OmitEmpty boolean includeAbsent) {}

  /** The sources of one request, by name. */
  record Request(Map<String, Selector> sources) {}

  /**
   * What the sources of a request have at one index.
   *
   * @param cluster the id of the cluster in which the index counts
   * @param unchanged by source, the services that are left out because the client's previous answer
   *     still holds for them
   */
  record Answer(
      long index,
      Map<String, Found> found,
      @Json.OmitEmpty String cluster,
      @Json.OmitEmpty Map<String, List<String>> unchanged) {
    Answer(long index, Map<String, Found> found) {
      this(index, found, "", Map.of());
    }

    /** The whole answer, with what was left out. */
    Answer completedBy(Answer previous) {
      Map<String, Found> whole = new TreeMap<>(found);
      unchanged.forEach((source, names) -> {
        Found old = Objects.requireNonNull(previous.found.get(source));
        Found news = Objects.requireNonNull(found.get(source));
        Set<String> kept = new HashSet<>(names);
        whole.put(
            source,
            new Found(
                merged(old.members(), kept, news.members()),
                List.of(),
                "",
                merged(old.services(), kept, news.services()),
                null));
      });
      return new Answer(index, whole, cluster, Map.of());
    }

    private static List<Member> merged(List<Member> old, Set<String> kept, List<Member> news) {
      List<Member> all = new ArrayList<>(old);
      all.removeIf(each -> !kept.contains(FoldedNames.fold(each.service())));
      all.addAll(news);
      all.sort(Comparator.comparing(each -> FoldedNames.fold(each.service())));
      return all;
    }
  }

  /**
   * What one source has, sorted; a query that does not exist has a problem.
   *
   * @param services for all services, the first matching instance of each, with the tags of all
   */
  record Found(
      List<Member> members,
      List<Key> keys,
      String problem,
      @Json.OmitEmpty List<Member> services,
      @Json.OmitEmpty @Nullable Failover failover) {
    Found(List<Member> members, List<Key> keys, String problem) {
      this(members, keys, problem, List.of(), null);
    }
  }

  /**
   * What a prepared query selects in other datacenters.
   *
   * @param merge whether all of them count, instead of the first that has instances
   */
  record Failover(
      List<String> datacenters,
      boolean merge,
      Selector selector,
      Map<String, String> meta,
      Map<String, String> nodeMeta) {}

  /** An instance, or a node, which has no id, port or tags. */
  record Member(
      String node,
      String id,
      String service,
      String address,
      int port,
      int weight,
      List<String> tags,
      Map<String, String> meta,
      Map<String, String> nodeMeta,
      @Json.OmitEmpty String nodeAddress,
      @Json.OmitEmpty String status,
      @Json.OmitEmpty String datacenter) {
    Member {
      // A definition may have an IPv6 address in brackets.
      if (address.startsWith("[") && Addresses.literal(address) != null) {
        address = address.substring(1, address.length() - 1);
      }
      // DNS reads 10.0.0.09 as decimal. Consumers read it as octal, or refuse it.
      if (address.indexOf(':') < 0) {
        address = Addresses.fold(address);
      }
    }

    Member(
        String node,
        String id,
        String service,
        String address,
        int port,
        int weight,
        List<String> tags,
        Map<String, String> meta,
        Map<String, String> nodeMeta) {
      this(node, id, service, address, port, weight, tags, meta, nodeMeta, "", "", "");
    }

    /** Only the members that the format json has. */
    Member brief() {
      return new Member(node, id, service, address, port, weight, tags, meta, nodeMeta);
    }

    /** Address and port, with an IPv6 address in brackets. */
    String endpoint() {
      return (address.contains(":") ? "[" + address + "]" : address) + ":" + port;
    }

    /** Its name for a person; text of other machines stays on one line. */
    String label() {
      return Escape.WORD.apply(node) + "/" + Escape.WORD.apply(id);
    }

    Member withTags(List<String> others) {
      return new Member(
          node,
          id,
          service,
          address,
          port,
          weight,
          others,
          meta,
          nodeMeta,
          nodeAddress,
          status,
          datacenter);
    }

    boolean hasTag(String tag) {
      return tags.stream().anyMatch(tag::equalsIgnoreCase);
    }
  }

  /**
   * A key with its value as text.
   *
   * @param binary whether the value is not UTF-8, so that the text differs from it
   */
  record Key(String key, String value, @Json.OmitEmpty boolean binary) {
    /** Whether it only marks a folder, as web pages create them. */
    boolean marksFolder() {
      return key.endsWith("/") && value.isEmpty();
    }
  }
}
