package io.discovery.localstate.parser;

import io.discovery.document.Fields;
import io.discovery.document.SecretFields;
import io.discovery.document.secret.Headers;
import io.discovery.document.secret.Secret;
import io.discovery.document.url.HttpUrl;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.localstate.definition.DefinitionPermissions;
import java.util.List;
import java.util.Locale;

/** The keys of a check that sends an HTTP request and evaluates the response. */
final class HttpKeys {
  private static final String EXAMPLE = "http://127.0.0.1:8080/health";

  private static final DefinitionKey HTTP =
      DefinitionKey.text(
              "http",
              ValueForm.Shape.of(
                  " *[hH][tT][tT][pP][sS]?://[^\\s/?#][^\\u0000-\\u001f\\u007f]*",
                  "is not an http or https URL",
                  "write " + EXAMPLE))
          .doc("The URL to request, as for curl.");

  private static final DefinitionKey METHOD =
      DefinitionKey.text(
              "method",
              32,
              ValueForm.Shape.of(
                  SecretFields.HTTP_TOKEN,
                  "is not an HTTP method",
                  "write GET, HEAD, POST or another method"))
          .byDefault("GET")
          .doc("The request method.");

  private static final DefinitionKey HEADER =
      DefinitionKey.of("header", new ValueForm.Lists())
          .doc("The request headers: a list of values for each name.");

  private static final DefinitionKey BODY =
      DefinitionKey.text("body", 1 << 20).doc("The request body.");

  private static final DefinitionKey DISABLE_REDIRECTS =
      DefinitionKey.bool("disable_redirects")
          .doc(
              "If true, the check does not follow redirects; the redirect response itself decides"
                  + " the result.");

  private static final DefinitionKey EXPECT_STATUS =
      DefinitionKey.of("expect_status", new ValueForm.IntList(100, 599))
          .byDefault("200 to 299")
          .doc(
              "The HTTP statuses that pass; every other status is critical. Without this key, 200"
                  + " to 299 pass, and 429 (Too Many Requests) is a warning.");

  private static final DefinitionKey EXPECT_BODY =
      DefinitionKey.text("expect_body", 1024)
          .doc("Text that the first 64 KiB of the response body must contain.");

  static final CheckKindSchema KIND =
      new CheckKindSchema(
          "http",
          List.of(HTTP),
          TlsKeys.with(METHOD, HEADER, BODY, DISABLE_REDIRECTS, EXPECT_STATUS, EXPECT_BODY),
          true,
          HttpKeys::read);

  private HttpKeys() {}

  private static CheckKind read(Fields fields, DefinitionPermissions trust) {
    HttpUrl url =
        HTTP.secret(fields).isEmpty()
            ? null
            : SecretFields.url(fields, HTTP.name(), EXAMPLE).orElse(null);
    String method = METHOD.text(fields);
    Headers header = SecretFields.headers(fields, HEADER.name());
    Secret body = BODY.secret(fields);
    boolean follow = !DISABLE_REDIRECTS.bool(fields);
    List<Integer> statuses = fields.integers(EXPECT_STATUS.name(), 100, 599);
    String expected = EXPECT_BODY.text(fields);
    CheckKind.Tls tls = TlsKeys.read(fields);
    if (url == null) {
      return CheckReader.REFUSED;
    }
    method = method.isEmpty() ? "GET" : method.toUpperCase(Locale.ROOT);
    return new CheckKind.Http(url, method, header, body, follow, statuses, expected, tls);
  }
}
