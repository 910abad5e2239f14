package io.discovery.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import picocli.CommandLine;

class TokenOptionsTest {
  static final List<String> SOURCES =
      List.of(
          "-token",
          "-token-file",
          "DISCOVERY_HTTP_TOKEN_FILE",
          "DISCOVERY_HTTP_TOKEN",
          "CONSUL_HTTP_TOKEN_FILE",
          "CONSUL_HTTP_TOKEN");

  @ParameterizedTest
  @FieldSource("SOURCES")
  void aSourceOverridesAllLaterOnes(String first, @TempDir Path directory) throws IOException {
    List<String> options = new ArrayList<>();
    Map<String, String> environment = new HashMap<>();
    for (String source : SOURCES.subList(SOURCES.indexOf(first), SOURCES.size())) {
      String value = "of " + source;
      if (source.matches("(?i).*file")) {
        value = Files.writeString(directory.resolve(source), value).toString();
      }
      if (source.startsWith("-")) {
        options.add(source + "=" + value);
      } else {
        environment.put(source, value);
      }
    }
    HttpOptions parsed =
        CommandLine.populateCommand(new HttpOptions(), options.toArray(String[]::new));
    assertEquals("of " + first, parsed.token(environment));
  }
}
