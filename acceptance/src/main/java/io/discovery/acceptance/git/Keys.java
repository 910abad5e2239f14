package io.discovery.acceptance.git;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Http;
import io.discovery.acceptance.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;

/** Reads keys with one request. */
final class Keys {
  private Keys() {}

  /**
   * Returns the values below a prefix, each byte as one character.
   *
   * @param options further parameters, each after {@code &}
   */
  static Map<String, String> below(Agent agent, String prefix, String options) throws IOException {
    Http.Reply reply = agent.http().get("/v1/kv/" + prefix + "?recurse" + options);
    Map<String, String> values = new TreeMap<>();
    if (reply.status() != 404) {
      for (Json each : reply.requireSuccess().json().elements()) {
        String value = each.get("Value").text();
        byte[] bytes = value.equals("null") ? new byte[0] : Base64.getDecoder().decode(value);
        values.put(each.get("Key").text(), new String(bytes, StandardCharsets.ISO_8859_1));
      }
    }
    return values;
  }
}
