package io.discovery.document;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class ValueJsonTest {
  private static Value read(String json) throws DocumentException {
    return JsonDocument.read("a.json", json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void onlyTheCanonicalFormSortsKeys() throws DocumentException {
    Value value = read("{'b': [1, null], 'a': 'x\\n'}");
    assertEquals("{\"b\":[1,null],\"a\":\"x\\n\"}", ValueJson.compact(value, 100));
    assertEquals("{\"b\": [1, null], \"a\": \"x\\n\"}", ValueJson.spaced(value));
    assertEquals("{\"a\":\"x\\n\",\"b\":[1,null]}", ValueJson.canonical(value));
  }

  @Test
  void valuesBeyondTheLimitAreLeftOut() throws DocumentException {
    assertEquals("[1234,]", ValueJson.compact(read("[1234, 5678]"), 4));
  }
}
