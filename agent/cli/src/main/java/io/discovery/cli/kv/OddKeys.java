package io.discovery.cli.kv;

import io.discovery.api.http.CleanPath;
import io.discovery.api.json.Json;
import io.discovery.api.model.KvJson.KeyJson;
import io.discovery.command.ApiClient;
import io.discovery.command.Response;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reaches keys that no URL can name, such as {@code a//b}. As in Consul, a transaction can write
 * them, so the verbs read, import and delete them by one.
 */
record OddKeys(ApiClient client) {
  /** Even with each byte escaped, a key of this length fits into a request line. */
  private static final int MAX_URL_BYTES = 5_000;

  /** The status of a transaction whose condition does not hold. */
  private static final int CONFLICT = 409;

  private record Results(List<Map<String, KeyJson>> results) {}

  static boolean has(String key) {
    String path = "/" + key;
    return !CleanPath.of(path).equals(path)
        || key.getBytes(StandardCharsets.UTF_8).length > MAX_URL_BYTES;
  }

  Optional<KeyJson> get(String key) {
    // A missing key and a missing permission would both fail the verb "get".
    return send(Map.of("Verb", "get-tree", "Key", key)).ok().as(Results.class).results().stream()
        .flatMap(each -> each.values().stream())
        .filter(each -> each.key().equals(key))
        .findAny();
  }

  void put(String key, String flags, byte[] value) {
    String text = Base64.getEncoder().encodeToString(value);
    var _ =
        send(Map.of("Verb", "set", "Key", key, "Flags", new BigInteger(flags), "Value", text)).ok();
  }

  /**
   * Returns whether the key is gone.
   *
   * @param index that the key must have; 0 for any
   */
  boolean delete(String key, long index) {
    Response answer =
        send(Map.of("Verb", index == 0 ? "delete" : "delete-cas", "Key", key, "Index", index));
    return (index == 0 ? answer.ok() : answer.okOr(CONFLICT)).status() != CONFLICT;
  }

  private Response send(Map<String, Object> operation) {
    return client.send("PUT", "/v1/txn", Json.write(List.of(Map.of("KV", operation))));
  }
}
