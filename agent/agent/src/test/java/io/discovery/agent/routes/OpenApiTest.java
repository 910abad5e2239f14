package io.discovery.agent.routes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.api.RunningApi;
import io.discovery.api.http.Route;
import io.swagger.v3.parser.OpenAPIV3Parser;
import io.swagger.v3.parser.core.models.ParseOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The served OpenAPI description is complete, current and valid. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OpenApiTest {
  private static final Path RESOURCE =
      Path.of("../api/src/main/resources/io/discovery/api/agent/openapi.json");
  private static final String REMEDY = "see agent/api/src/main/openapi/README.md";
  private static final Pattern PARAMETER =
      Pattern.compile("query(?:\\(\\))?\\s*\\.\\w+\\(\\s*\"([\\w-]+)\"");

  private final ProductSources sources = new ProductSources();
  private final List<Route> rows;
  private final OpenApiDocument document;

  OpenApiTest() throws IOException {
    try (RunningApi api = WholeApi.start(RunningApi.ACCESS)) {
      rows =
          api.rows().stream()
              .filter(row -> !(row.action() instanceof Route.Action.Absent))
              .toList();
    }
    document = new OpenApiDocument(rows, sources);
  }

  @Test
  void everyRouteIsDescribed() {
    assertEquals(
        List.of(),
        rows.stream()
            .filter(row -> !document.parameters().containsKey(row))
            .map(OpenApiDocument::name)
            .toList(),
        "these routes need an entry; " + REMEDY);
  }

  @Test
  void everyParameterThatTheClassOfAHandlerNamesIsDescribed() {
    Map<Class<?>, Set<String>> described = new HashMap<>();
    document
        .parameters()
        .forEach((row, names) ->
            described.computeIfAbsent(handlerOf(row), _ -> new HashSet<>()).addAll(names));
    Set<String> read = new TreeSet<>();
    Set<String> missing = new TreeSet<>();
    described.forEach((handler, names) -> {
      for (MatchResult each : PARAMETER.matcher(sources.text(handler)).results().toList()) {
        (names.contains(each.group(1)) ? read : missing)
            .add(handler.getSimpleName() + " ?" + each.group(1));
      }
    });
    assertTrue(read.contains("KvEndpoints ?recurse"), "the search finds only " + read);
    assertEquals(Set.of(), missing, REMEDY);
  }

  private static Class<?> handlerOf(Route row) {
    Object handler =
        row.action() instanceof Route.Action.Read read
            ? read.reading()
            : ((Route.Action.Call) row.action()).handler();
    return handler.getClass().getNestHost();
  }

  @Test
  void theResourceIsUpToDate() throws IOException {
    if ("write".equals(System.getProperty("pages"))) {
      Files.writeString(RESOURCE, document.text());
    }
    assertIterableEquals(
        document.text().lines().toList(),
        Files.readAllLines(RESOURCE),
        "run ./test OpenApiTest -Dpages=write");
  }

  @Test
  void swaggersParserAcceptsTheDescriptionButNoBrokenOne() {
    String text = document.text();
    assertEquals(List.of(), problems(text));
    assertNotEquals(List.of(), problems(text.replace("\"in\":\"path\"", "\"in\":\"query\"")));
    assertNotEquals(List.of(), problems(text.replace("putKvByKey", "getKvByKey")));
  }

  private static List<String> problems(String text) {
    return new OpenAPIV3Parser().readContents(text, null, new ParseOptions()).getMessages();
  }
}
