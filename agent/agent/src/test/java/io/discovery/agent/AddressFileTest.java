package io.discovery.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AddressFileTest {
  private static final String URL = "http://127.0.0.1:8500";

  @TempDir Path root;

  @ParameterizedTest
  @CsvSource({
    "unix:///run/a 192.0.2.1:8500, 192.0.2.1:8501, http://192.0.2.1:8500",
    "0.0.0.0:80, '', http://127.0.0.1:80",
    "[::1]:8500, '', http://[::1]:8500",
    "unix:///run/a, 192.0.2.1:8501, unix:///run/a",
    "'', 0.0.0.0:8501, https://127.0.0.1:8501",
    "'', '', ''"
  })
  void theUrlIsThatOfTheSimplestListener(String http, String https, String url) {
    assertEquals(url, AddressFile.url(words(http), words(https)).orElse(""));
  }

  private static List<String> words(String text) {
    return Stream.of(text.split(" ", -1)).filter(word -> !word.isEmpty()).toList();
  }

  private boolean write(String source) {
    return new AddressFile(root.resolve("etc"), root.resolve("run"))
        .write(List.of(root.resolve(source)), URL);
  }

  @Test
  void onlyTheAgentOfTheHostWritesTheFile_andEveryUserMayReadIt() throws IOException {
    Path file = root.resolve("run/http-address");
    assertFalse(write("home/agent.json"));
    assertFalse(Files.exists(file));
    assertTrue(write("etc/agent.json"));
    assertEquals(URL + "\n", Files.readString(file));
    assertEquals("rw-r--r--", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
  }

  @Test
  void anAgentStartsWithoutTheDirectory() throws IOException {
    Files.createFile(root.resolve("run"));
    assertFalse(write("etc/agent.json"));
  }
}
