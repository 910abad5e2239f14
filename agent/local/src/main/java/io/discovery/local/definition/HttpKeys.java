package io.discovery.local.definition;

import io.discovery.local.document.Fields;
import io.discovery.local.url.HttpUrl;
import java.net.URISyntaxException;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/** The keys of a check that sends an HTTP request and evaluates the response. */
final class HttpKeys {
  /** RFC 9110 section 5.6.2. */
  private static final String TOKEN = "[!#$%&'*+.^_`|~0-9A-Za-z-]+";

  private static final DefinitionKey HTTP =
      DefinitionKey.text(
          "http",
          ValueForm.Shape.of(
              " *[hH][tT][tT][pP][sS]?://[^\\s/?#][^\\u0000-\\u001f\\u007f]*",
              "is not an http or https URL",
              "write http://127.0.0.1:8080/health"),
          "The URL to request, as for curl.");

  private static final DefinitionKey METHOD =
      DefinitionKey.of(
          "method",
          new ValueForm.Text(
              32,
              ValueForm.Shape.of(
                  TOKEN, "is not an HTTP method", "write GET, HEAD, POST or another")),
          "GET",
          "The request method.");

  private static final DefinitionKey HEADER =
      DefinitionKey.of(
          "header",
          new ValueForm.Lists(),
          "",
          "The request headers: a list of values for each name.");

  private static final DefinitionKey BODY =
      DefinitionKey.text("body", 1 << 20, "The request body.");

  private static final DefinitionKey DISABLE_REDIRECTS =
      DefinitionKey.bool(
          "disable_redirects", "Whether the check evaluates a redirect instead of following it.");

  private static final DefinitionKey EXPECT_STATUS =
      DefinitionKey.of(
          "expect_status",
          new ValueForm.IntList(100, 599),
          "200 to 299",
          "The HTTP statuses that pass; every other status is critical, including 429.");

  private static final DefinitionKey EXPECT_BODY =
      DefinitionKey.text(
          "expect_body", 1024, "Text that the first 64 KiB of the response body must contain.");

  static final CheckKindSchema KIND =
      new CheckKindSchema(
          "http",
          List.of(HTTP),
          TlsKeys.with(METHOD, HEADER, BODY, DISABLE_REDIRECTS, EXPECT_STATUS, EXPECT_BODY),
          true,
          HttpKeys::read);

  private HttpKeys() {}

  private static CheckKind read(Fields fields, DefinitionPermissions trust) {
    String url = HTTP.text(fields);
    if (!url.isEmpty()) {
      validate(url, fields);
    }
    String method = METHOD.text(fields);
    return new CheckKind.Http(
        url,
        method.isEmpty() ? "GET" : method.toUpperCase(Locale.ROOT),
        header(fields),
        BODY.text(fields),
        !DISABLE_REDIRECTS.bool(fields),
        fields.integers(EXPECT_STATUS.name(), 100, 599),
        EXPECT_BODY.text(fields),
        TlsKeys.read(fields));
  }

  private static SortedMap<String, List<String>> header(Fields fields) {
    SortedMap<String, List<String>> header = new TreeMap<>();
    fields
        .textLists(HEADER.name())
        .forEach(
            (name, values) -> {
              header.put(name, List.copyOf(values));
              if (!name.matches(TOKEN) || values.stream().anyMatch(HttpKeys::breaksLine)) {
                HEADER.refuse(fields, "is not an HTTP header", "write \"Name\": [\"value\"]");
              }
            });
    return Collections.unmodifiableSortedMap(header);
  }

  private static boolean breaksLine(String text) {
    return text.indexOf('\n') >= 0 || text.indexOf('\r') >= 0 || text.indexOf('\0') >= 0;
  }

  private static void validate(String url, Fields fields) {
    try {
      HttpUrl _ = HttpUrl.of(url);
    } catch (URISyntaxException e) {
      HTTP.refuse(
          fields, "is not a valid URL: " + e.getReason(), "write http://127.0.0.1:8080/health");
    }
  }
}
