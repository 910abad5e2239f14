package io.discovery.agent.routes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.acl.Requirement;
import io.discovery.api.RunningApi;
import io.discovery.api.http.Route;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * docs/reference/routes.md is the table of routes. The acceptance tests try each of its rows
 * without any identity.
 */
class RoutePageTest {
  private static final Path PAGE = Path.of("../../docs/reference/routes.md");
  private static final String RULE = "| --- | --- | --- | --- |\n";

  @Test
  void thePageListsEveryRouteWithItsPermission() throws IOException {
    String page = Files.readString(PAGE);
    StringBuilder expected =
        new StringBuilder(page.substring(0, page.indexOf(RULE) + RULE.length()));
    try (RunningApi api = WholeApi.start(RunningApi.ACCESS)) {
      for (Route row : api.rows()) {
        if (!(row.action() instanceof Route.Action.Absent)) {
          expected.append(
              "| %s | `%s` | %s | %s |\n"
                  .formatted(
                      row.method().isEmpty() ? "GET" : row.method(),
                      row.pattern(),
                      permission(row),
                      row.docs()));
        }
      }
    }
    if ("write".equals(System.getProperty("pages"))) {
      Files.writeString(PAGE, expected);
    }
    assertEquals(
        expected.toString(), Files.readString(PAGE), "run ./test RoutePageTest -Dpages=write");
  }

  static String permission(Route row) {
    return switch (row.permission()) {
      case NONE -> "none";
      case ACL_BOOTSTRAP -> "privileged client";
      case DIAGNOSTICS -> "agent:read, not public";
      case TRANSACTION -> "that of each operation";
      default ->
          row.permission().alternatives("", false).stream()
              .map(Requirement::kind)
              .collect(Collectors.joining(" or "));
    };
  }
}
