package io.discovery.catalog.queries;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.catalog.Command;
import io.discovery.catalog.History;
import io.discovery.catalog.Samples;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Service;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuerySelectionTest {
  private final History history = new History();

  @BeforeEach
  void threeInstances() {
    register("a", "Primary", CheckStatus.PASSING);
    register("b", "replica", CheckStatus.WARNING);
    register("c", "replica", CheckStatus.CRITICAL);
  }

  private void register(String name, String tag, CheckStatus status) {
    Node node =
        new Node(name, "", "127.0.0.1", new TreeMap<>(), new TreeMap<>(Map.of("rack", name)));
    Service service =
        Samples.withMeta(Map.of("shard", name), Service.of("db", "db", 1, "sql", tag));
    history.apply(
        new Command.Register(
            node, false, List.of(service), List.of(History.check("disk", "", status))));
  }

  private String nodes(QuerySelection selection) {
    return String.join(
        "",
        selection.instances(history.now().registry()).stream()
            .map(each -> each.node().value().name())
            .toList());
  }

  private static QuerySelection byMeta(
      Map<String, String> node, Map<String, String> service, boolean connect) {
    return new QuerySelection(
        "db",
        0,
        List.of(),
        false,
        false,
        List.of(),
        "",
        List.of(),
        new TreeMap<>(node),
        new TreeMap<>(service),
        connect,
        new TreeSet<>());
  }

  @ParameterizedTest
  @CsvSource({"false, other, ab", "true, other, a", "true, disk, abc"})
  void healthIsJudgedWithoutIgnoredChecks(boolean onlyPassing, String ignored, String expected) {
    assertEquals(expected, nodes(QuerySelection.ofHealth("db", onlyPassing, List.of(ignored))));
  }

  @ParameterizedTest
  @CsvSource({"PRIMARY, a", "!primary, b", "other, ''", "!other, ab"})
  void everyTagIsRequiredOrForbidden(String tag, String expected) {
    assertEquals(
        expected,
        nodes(QuerySelection.ofHealth("db", false, List.of()).withTags(List.of("sql", tag))));
  }

  @Test
  void metadataOfBothNodeAndInstanceMustMatch() {
    assertEquals("a", nodes(byMeta(Map.of("rack", "a"), Map.of(), false)));
    assertEquals("b", nodes(byMeta(Map.of(), Map.of("shard", "b"), false)));
    assertEquals("", nodes(byMeta(Map.of("rack", "a"), Map.of("shard", "b"), false)));
    assertEquals("", nodes(byMeta(Map.of("shard", "a"), Map.of(), false)));
  }

  @Test
  void aTemplateFillsInMetadata() {
    QuerySelection template = byMeta(Map.of("rack", "?"), Map.of(), false);
    assertEquals("b", nodes(template.map((_, text) -> text.replace('?', 'b'))));
  }

  @Test
  void connectSelectsNothing() {
    assertEquals("", nodes(byMeta(Map.of(), Map.of(), true)));
  }
}
