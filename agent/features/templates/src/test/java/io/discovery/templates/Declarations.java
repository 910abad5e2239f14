package io.discovery.templates;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.document.DocumentException;
import io.discovery.document.Fields;
import io.discovery.document.JsonDocument;
import io.discovery.document.Problem;
import io.discovery.document.Problems;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** Reads entries of {@code templates}. In their keys, {@code '} stands for {@code "}. */
final class Declarations {
  private Declarations() {}

  /** Reads an entry that must be valid. */
  static Template template(String keys) {
    Problems problems = new Problems("test.json");
    Template read = read(keys, problems);
    assertEquals(List.of(), problems.all());
    return read;
  }

  static Rendering render(Template template, Map<String, Source.Found> found) {
    return Rendering.of(
        template,
        found,
        new Machine("a", "192.0.2.1", "dc1", Map.of(), false, List.of("dc1"), Map.of()));
  }

  static List<Problem> problems(String keys) {
    Problems problems = new Problems("test.json");
    var _ = read(keys, problems);
    return problems.all();
  }

  private static Template read(String keys, Problems problems) {
    byte[] json = ("{" + keys.replace('\'', '"') + "}").getBytes(StandardCharsets.UTF_8);
    try {
      Fields fields = Fields.of(JsonDocument.readObject("test.json", json), problems);
      Template read = TemplateKeys.template(fields);
      fields.finish();
      return read;
    } catch (DocumentException e) {
      throw new AssertionError(e);
    }
  }
}
