package io.discovery.document;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;

/**
 * Gives a configuration or definition file in HCL the shape that it has in JSON. HCL does not tell
 * an object from a list with one object, so the key decides. Thread-safe.
 */
final class HclBlocks {
  /** The keys that hold lists of objects, as folded paths. All other blocks are objects. */
  private static final Set<String> LISTS =
      Set.of(
          "checks",
          "configentries.bootstrap",
          "datacenters",
          "externalservices",
          "externalservices.checks",
          "gitsync",
          "policies",
          "queries",
          "templates",
          "segments",
          "services",
          "services.checks",
          "services.ports",
          "services.proxy.expose.paths",
          "services.proxy.upstreams",
          "watches",
          "zonetransfer.secondaries");

  /** Blocks that may be repeated although JSON has one object there, with the key of their list. */
  private static final Map<String, String> PLURALS =
      Map.of(
          "check",
          "checks",
          "service",
          "services",
          "services.check",
          "checks",
          "externalservices.check",
          "checks");

  private final String source;

  private HclBlocks(String source) {
    this.source = source;
  }

  /**
   * @throws DocumentException if two blocks of one object set the same key
   */
  static Value.Obj resolve(String source, Value.Obj top) throws DocumentException {
    return new HclBlocks(source).object("", top.at(), List.of(top));
  }

  /**
   * Merges blocks into one object.
   *
   * @param prefix path of the object with a final dot; empty at the top
   */
  private Value.Obj object(String prefix, Position at, List<Value.Obj> blocks)
      throws DocumentException {
    Map<String, List<Value.Member>> byKey = new LinkedHashMap<>();
    for (Value.Obj block : blocks) {
      block
          .members()
          .forEach((key, member) -> {
            boolean isList = member.value() instanceof Value.Arr;
            String name = isList ? PLURALS.getOrDefault(prefix + Keys.fold(key), key) : key;
            byKey.computeIfAbsent(name, _ -> new ArrayList<>()).add(member);
          });
    }
    SequencedMap<String, Value.Member> members = new LinkedHashMap<>();
    for (var each : byKey.entrySet()) {
      Value.Member all = HclDocument.merged(source, each.getKey(), each.getValue());
      String key = Keys.fold(each.getKey());
      members.put(each.getKey(), new Value.Member(all.keyAt(), value(prefix, key, all.value())));
    }
    return new Value.Obj(at, members);
  }

  private Value value(String prefix, String key, Value value) throws DocumentException {
    List<Value> items = value instanceof Value.Arr list ? list.items() : List.of(value);
    List<Value.Obj> blocks =
        items.stream().filter(Value.Obj.class::isInstance).map(Value.Obj.class::cast).toList();
    if (blocks.isEmpty() || blocks.size() < items.size()) {
      return value;
    }
    // A service has the same keys, whether it stands alone or in a list.
    String inner = prefix + PLURALS.getOrDefault(prefix + key, key) + ".";
    if (!LISTS.contains(prefix + key)) {
      return object(inner, value.at(), blocks);
    }
    List<Value> objects = new ArrayList<>();
    for (Value.Obj each : blocks) {
      objects.add(object(inner, each.at(), List.of(each)));
    }
    return new Value.Arr(value.at(), objects);
  }
}
