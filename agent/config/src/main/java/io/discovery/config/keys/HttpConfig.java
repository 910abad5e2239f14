package io.discovery.config.keys;

import io.discovery.config.schema.ConfigSection;
import io.discovery.document.DisplayText;
import io.discovery.document.Fields;
import io.discovery.document.SecretFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The key {@code http_config}.
 *
 * @param blockedEndpoints prefixes of the paths that are refused
 * @param writers from where requests other than reads may come
 * @param translatesWan whether {@code translate_wan_addrs} applies, which it did not up to 0.4.0
 */
public record HttpConfig(
    List<String> blockedEndpoints,
    AllowedNetworks writers,
    Map<String, String> responseHeaders,
    boolean translatesWan) {
  public static final HttpConfig NONE =
      new HttpConfig(List.of(), AllowedNetworks.ALL, Map.of(), false);

  /** The beginning of all paths that can be blocked. */
  public static final String API = "/v1/";

  private static final String BLOCK = "block_endpoints";
  private static final String HEADERS = "response_headers";

  /** Another value of these would make an answer unreadable. */
  private static final Set<String> FRAMING =
      Set.of("connection", "content-encoding", "content-length", "transfer-encoding");

  /** Adds the settings of one more source. */
  static HttpConfig read(Fields fields, HttpConfig before) {
    for (String key : List.of("use_cache", "max_header_bytes")) {
      if (fields.has(key)) {
        fields.noticeHarmless(
            key, "has no effect: this setting is not configurable, so the agent ignores the value");
      }
    }
    List<String> blocked = new ArrayList<>(before.blockedEndpoints);
    for (String prefix : LenientFields.texts(fields, BLOCK)) {
      if (prefix.startsWith(API) || API.startsWith(prefix)) {
        blocked.add(prefix);
      } else {
        fields.notice(
            BLOCK,
            "contains " + DisplayText.quoted(prefix) + ", which blocks no endpoint",
            "write a path prefix that begins with " + API);
      }
    }
    return new HttpConfig(
        List.copyOf(blocked),
        AllowedNetworks.read(fields, "allow_write_http_from", before.writers),
        ConfigSection.merged(before.responseHeaders, headers(fields)),
        fields.bool("translate_wan_addrs", before.translatesWan));
  }

  private static Map<String, String> headers(Fields fields) {
    Map<String, String> headers = new TreeMap<>();
    fields
        .textMap(HEADERS)
        .forEach((name, value) -> {
          if (name.matches(SecretFields.HTTP_TOKEN)
              && !FRAMING.contains(name.toLowerCase(Locale.ROOT))
              && value.matches("[\t -~]*")) {
            headers.put(name, value.strip());
          } else {
            fields.notice(
                HEADERS,
                "contains " + DisplayText.quoted(name) + ", a header that the agent will not send",
                "Connection, Content-Encoding, Content-Length and Transfer-Encoding cannot be"
                    + " set; other headers need a valid name and a value in printable ASCII");
          }
        });
    return headers;
  }
}
