package io.discovery.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.discovery.config.AgentOptions;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Command lines that are parsed without picocli. */
class FileArgumentsTest {
  @ParameterizedTest
  @CsvSource({
    "agent -config-dir /e/d.d -config-file /e/a.json -config-dir=/e/c.d,"
        + " '[/e/d.d, /e/a.json, /e/c.d]'",
    "agent --config-file=/e/a=b.json, [/e/a=b.json]",
    "agent, []",
  })
  void argumentsThatOnlyNameFilesAreParsed(String words, String read) {
    AgentOptions options = FileArguments.read(words.split(" "));
    assertNotNull(options);
    assertEquals(read, options.configFiles.toString());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "members -config-file /e/a.json",
        "agent -server -config-file /e/a.json",
        "agent -config-file",
        "agent -config-file=",
        "agent -config-file -dev",
        "agent -help",
        "agent /e/a.json",
      })
  void otherArgumentsAreLeftToPicocli(String words) {
    assertNull(FileArguments.read(words.split(" ")));
  }
}
