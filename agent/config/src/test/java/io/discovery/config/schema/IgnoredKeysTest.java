package io.discovery.config.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.config.keys.CoreKeys;
import io.discovery.document.DocumentException;
import io.discovery.document.JsonDocument;
import io.discovery.document.Problem;
import io.discovery.document.Problems;
import java.util.List;
import org.junit.jupiter.api.Test;

class IgnoredKeysTest {
  private static final ConfigSchema SCHEMA = CoreKeys.with(List.of());

  private static Problems read(String path, String value) throws DocumentException {
    String[] names = path.split("\\.", -1);
    String json = "{\"" + String.join("\": {\"", names) + "\": " + value + "}".repeat(names.length);
    Problems problems = new Problems("a.json");
    new ConfigValues(SCHEMA)
        .read(JsonDocument.readObject("a.json", json.getBytes(UTF_8)), problems)
        .forEach(each ->
            problems.notice(each.at(), each.key(), each.value(), each.reason(), each.remedy()));
    return problems;
  }

  @Test
  void everyKeyIsAcceptedWithOneNoticeThatOmitsTheValue() throws DocumentException {
    for (IgnoredKeys.Row row : IgnoredKeys.ALL) {
      for (String path : row.paths()) {
        Problems problems = read(path, "\"s3cr3t\"");
        assertEquals(List.of(), problems.all(), path);
        assertEquals(
            List.of(path + ": has no effect: " + row.why() + "; " + row.remedy()),
            problems.notices().stream().map(each -> each.toString().split(": ", 2)[1]).toList());
      }
    }
  }

  @Test
  void aKeyThatIsSwitchedOffNeedsNoNotice() throws DocumentException {
    assertEquals(List.of(), read("connect.enabled", "false").notices());
  }

  @Test
  void aMisspeltKeyIsStillRefused() throws DocumentException {
    assertEquals(
        List.of("did you mean grpc_tls?"),
        read("ports.grpc_tsl", "8503").all().stream().map(Problem::remedy).toList());
  }
}
