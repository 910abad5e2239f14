package io.discovery.localstate.parser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.document.secret.CommandLine;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.CheckKind;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The key {@code script}, which files from before Consul 1.1 have. */
class CommandLineCheckTest {
  private static ParseResult<CheckDefinition> parse(String keys, boolean commands) {
    String json = "{'name': 'c', 'interval': '5s', %s}".formatted(keys).replace('\'', '"');
    return DefinitionParser.check("body", json.getBytes(StandardCharsets.UTF_8), commands);
  }

  private static CheckKind kind(String keys) {
    Object check = assertInstanceOf(ParseResult.Accepted.class, parse(keys, true)).value();
    return ((CheckDefinition) check).kind();
  }

  @Test
  void aShellRunsTheLine() {
    assertEquals(
        new CheckKind.Script(CommandLine.of("/bin/sh", "-c", "check_mem.py 2048")),
        kind("'script': 'check_mem.py 2048'"));
    assertEquals(
        new CheckKind.Docker("db", CommandLine.of("/bin/bash", "-c", "pg_isready -q")),
        kind("'docker_container_id': 'db', 'shell': '/bin/bash', 'script': 'pg_isready -q'"));
  }

  @Test
  void itNeedsThePermissionToRunCommands() {
    for (String more : List.of("", ", 'docker_container_id': 'db'", ", 'args': []")) {
      String result = parse("'Script': 'id'" + more, false).toString();
      assertTrue(result.startsWith("Refused") && result.contains("enable_script_checks"), result);
    }
  }
}
