package io.discovery.templates;

import com.samskivert.mustache.BasicCollector;
import com.samskivert.mustache.Mustache;
import io.discovery.templates.Source.Member;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The fields that a content may name on each kind of value. There is no reflection, so it can call
 * no method. Belongs to one rendering, whose work it limits.
 */
final class ContentFields extends BasicCollector {
  /** Look-ups and elements in one rendering, which take some seconds. */
  private static final long MAX_STEPS = 20_000_000;

  private static final String NUMBER = "-?[0-9]{1,18}";

  /** The fields of an element that hide a source with the same name. All others yield to it. */
  private static final Set<String> HIDING =
      Set.of(
          "node",
          "id",
          "service",
          "address",
          "port",
          "endpoint",
          "weight",
          "tags",
          "meta",
          "node_meta",
          "key",
          "value");

  /** A value whose fields are computed from their names. Null: there is no such field. */
  record Computed(Function<String, @Nullable Object> field) {
    @Override
    public String toString() {
      return "{}";
    }
  }

  /**
   * An element of a source.
   *
   * @param nested the sources that are declared for each element
   */
  record Element(Object value, Function<String, @Nullable Object> nested) {
    @Override
    public String toString() {
      return "{}";
    }
  }

  private final Machine machine;
  private final Set<String> sources;
  private long steps;
  private String lastName = "";
  private boolean testsPass;

  /**
   * @param sources the names that the template declares
   */
  ContentFields(Machine machine, Set<String> sources) {
    this.machine = machine;
    this.sources = sources;
  }

  @Override
  public Mustache.VariableFetcher createFetcher(Object context, String name) {
    return (value, field) -> {
      Object found = get(value, field);
      lastName = field;
      return Objects.requireNonNullElse(found, com.samskivert.mustache.Template.NO_FETCHER_FOUND);
    };
  }

  /** The field that the content has asked for last, for a message about its value. */
  String lastName() {
    return lastName;
  }

  @Override
  public <K, V> Map<K, V> createFetcherCache() {
    return new HashMap<>();
  }

  @Override
  public @Nullable Iterator<?> toIterator(Object value) {
    count(value instanceof List<?> list ? list.size() : 1);
    return super.toIterator(value);
  }

  /** For a trial of the sections that a sample would not reach. */
  void passAllTests() {
    testsPass = true;
  }

  /** Nested sections multiply, also if they write nothing. */
  void count(long more) {
    steps += more;
    if (steps > MAX_STEPS) {
      throw new Rendering.Stuck(
          "the template takes too long to render; nest fewer lists, or select less data");
    }
  }

  /** Returns a field of a value, or null if it has none with that name. */
  @Nullable Object get(Object value, String name) {
    count(1);
    boolean yields = sources.contains(name) && !HIDING.contains(name);
    return switch (value) {
      case Computed it -> it.field().apply(name);
      case Element it -> {
        Object nested = it.nested().apply(name);
        yield nested == null ? get(it.value(), name) : nested;
      }
      case List<?> it -> ofList(it, name);
      case Map<?, ?> it ->
          name.equals("entries") && !yields && !it.containsKey(name) ? entries(it) : it.get(name);
      case Pool it -> ofService(it, name);
      case Member it -> yields ? null : ofMember(it, name);
      default -> yields ? null : ofText(value, name);
    };
  }

  private @Nullable Object ofService(Pool of, String name) {
    return switch (name) {
      case "name" -> of.name();
      case "instances" -> of.members();
      case "service", "tags", "has_tag", "tag_value", "meta", "meta_entries" ->
          ofMember(of.first(), name);
      default -> null;
    };
  }

  private @Nullable Object ofMember(Member of, String name) {
    return switch (name) {
      case "node" -> of.node();
      case "id" -> of.id();
      case "service" -> of.service();
      case "address" -> of.address();
      case "node_address" -> detailed(of).nodeAddress();
      case "port" -> of.port();
      case "endpoint" -> of.endpoint();
      case "weight" -> of.weight();
      case "status" -> detailed(of).status();
      case "datacenter" -> detailed(of).datacenter();
      case "tags" -> of.tags();
      case "has_tag" -> new Computed(tag -> testsPass || of.hasTag(tag));
      case "tag_value" ->
          new Computed(key ->
              of.tags().stream()
                  .filter(it -> it.startsWith(key + "="))
                  .map(it -> it.substring(key.length() + 1))
                  .findFirst()
                  .orElse(""));
      case "meta" -> meta(of.meta());
      case "meta_entries" -> entries(new TreeMap<>(of.meta()));
      case "node_meta" -> meta(of.nodeMeta());
      case "is_self" -> of.node().equalsIgnoreCase(ownNode()) && isLocal(of);
      case "is_local" -> isLocal(of);
      default -> null;
    };
  }

  private static Member detailed(Member of) {
    if (of.datacenter().isEmpty()) {
      throw new Rendering.Stuck(
          "a server runs an older version of discovery, which lacks a field that this template"
              + " uses; upgrade that server");
    }
    return of;
  }

  private boolean isLocal(Member of) {
    return detailed(of).datacenter().equals(machine.datacenter());
  }

  private String ownNode() {
    if (machine.node().isEmpty()) {
      throw new Rendering.Stuck(
          "the template needs the node name of this machine, but cannot read it; use a token with"
              + " agent:read");
    }
    return machine.node();
  }

  /** The names that every content has, or null. */
  @Nullable Object builtIn(String name) {
    return switch (name) {
      case "self" ->
          Map.of(
              "node",
              ownNode(),
              "address",
              machine.address(),
              "datacenter",
              machine.datacenter(),
              "meta",
              meta(machine.meta()));
      case "datacenters" -> machine.datacenters();
      default -> null;
    };
  }

  /** A missing key is empty, or any node could stop the file by leaving one out. */
  private static Computed meta(Map<String, String> values) {
    return new Computed(key -> values.getOrDefault(key, ""));
  }

  private List<?> entries(Map<?, ?> of) {
    count(of.size());
    return of.entrySet().stream()
        .map(it -> Map.of("key", it.getKey(), "value", it.getValue()))
        .toList();
  }

  private @Nullable Object ofList(List<?> of, String name) {
    return switch (name) {
      case "count" -> of.size();
      case "any" -> !of.isEmpty();
      case "by_tag" -> groups(of, Member::tags);
      case "by_node" -> groups(of, it -> List.of(it.node()));
      case "by_datacenter" -> groups(of, it -> List.of(detailed(it).datacenter()));
      case "by_meta" ->
          new Computed(key -> groups(of, it -> List.of(it.meta().getOrDefault(key, ""))));
      case "by_node_meta" ->
          new Computed(key -> groups(of, it -> List.of(it.nodeMeta().getOrDefault(key, ""))));
      default ->
          name.matches("[0-9]{1,9}") && Integer.parseInt(name) < of.size()
              ? of.get(Integer.parseInt(name))
              : null;
    };
  }

  private List<?> groups(List<?> of, Function<Member, List<String>> names) {
    count(of.size());
    Map<String, List<Object>> groups = new TreeMap<>();
    for (Object each : of) {
      if (!((each instanceof Element element ? element.value() : each) instanceof Member member)) {
        throw new Rendering.Stuck("only a list of instances or nodes can be grouped");
      }
      names.apply(member).stream()
          .distinct()
          .forEach(name -> groups.computeIfAbsent(name, _ -> new ArrayList<>()).add(each));
    }
    return groups.entrySet().stream()
        .map(it -> Map.of("group", it.getKey(), "instances", it.getValue()))
        .toList();
  }

  private @Nullable Object ofText(Object of, String name) {
    return switch (name) {
      case "equals" -> new Computed(other -> testsPass || text(of).equals(other));
      case "after" ->
          new Computed(
              start -> text(of).startsWith(start) ? text(of).substring(start.length()) : "");
      case "before" ->
          new Computed(end ->
              text(of).endsWith(end)
                  ? text(of).substring(0, text(of).length() - end.length())
                  : "");
      case "lines" -> text(of).lines().filter(it -> !it.isBlank()).toList();
      case "words" -> Stream.of(text(of).split("[\\s,]+", -1)).filter(it -> !it.isEmpty()).toList();
      case "split" ->
          new Computed(at ->
              machine.equals(OwnContent.SAMPLE)
                  ? Collections.nCopies(OwnContent.LONG_SAMPLE, "x")
                  : List.of(text(of).split(Pattern.quote(at), -1)));
      case "base" -> text(of).substring(text(of).lastIndexOf('/') + 1);
      case "plus" -> new Computed(more -> sum(text(of), more));
      case "is_own" -> List.of(ownNode(), machine.address()).contains(text(of));
      case "upper" -> text(of).toUpperCase(Locale.ROOT);
      case "lower" -> text(of).toLowerCase(Locale.ROOT);
      case "identifier" -> text(of).replaceAll("\\W", "_");
      default -> null;
    };
  }

  private static String sum(String one, String other) {
    return one.matches(NUMBER) && other.matches(NUMBER)
        ? Long.toString(Long.parseLong(one) + Long.parseLong(other))
        : "";
  }

  private String text(Object of) {
    String text = of instanceof KeyText key ? key.line() : of.toString();
    count(text.length());
    return text;
  }
}
