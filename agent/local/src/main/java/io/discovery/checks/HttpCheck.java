package io.discovery.checks;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.document.secret.Redactor;
import io.discovery.localstate.CheckOutput;
import io.discovery.localstate.definition.CheckKind;
import java.util.Locale;
import java.util.Map;

/**
 * The request of a check and its result: 2xx passes, 429 (RFC 6585, too many requests) warns,
 * anything else is critical, unless the check expects another status. Every machine can read the
 * output, so it has no secret of the request, even if the server repeats it.
 */
final class HttpCheck {
  /** How many bytes of the body are searched for an expected text. */
  private static final int MAX_SEARCHED_BYTES = 64 * 1024;

  private static final Map<String, String> DEFAULT_HEADERS =
      Map.of("User-Agent", "Discovery Health Check", "Accept", "text/plain, text/*, */*");

  private HttpCheck() {}

  static HttpRequest request(CheckKind.Http http) {
    return new HttpRequest(
        http.method().isEmpty() ? "GET" : http.method(),
        http.url(),
        DEFAULT_HEADERS,
        http.header(),
        http.body(),
        http.tls(),
        http.followRedirects() ? HttpRequest.Redirects.ALL : HttpRequest.Redirects.NONE,
        http.expectBody().isEmpty() ? CheckOutput.MAX_BYTES : MAX_SEARCHED_BYTES);
  }

  static CheckResult evaluate(CheckKind.Http http, HttpResult result) {
    Redactor redactor = http.url().redactor().with(http.header()).with(http.body());
    return switch (result) {
      case HttpResult.Answered answer -> evaluate(http, answer, redactor);
      case HttpResult.Failed failed -> {
        String method = failed.method();
        String verb = method.charAt(0) + method.substring(1).toLowerCase(Locale.ROOT);
        String why = failed.detail().isEmpty() ? failed.why() : failed.detail().reveal();
        yield CheckResult.critical(
            CheckOutput.head(redactor.apply(verb + " \"" + failed.url() + "\": " + why)));
      }
    };
  }

  private static CheckResult evaluate(
      CheckKind.Http http, HttpResult.Answered answer, Redactor redactor) {
    String line =
        "HTTP "
            + answer.method()
            + " "
            + http.url()
            + ": "
            + answer.status()
            + " "
            + redactor.apply(answer.reason().reveal())
            + " Output: ";
    if (!answer.elsewhere().isEmpty()) {
      line = Redirects.note(answer.elsewhere()) + line;
    }
    CheckStatus status = status(http, answer);
    if (status != CheckStatus.CRITICAL && !answer.body().reveal().contains(http.expectBody())) {
      status = CheckStatus.CRITICAL;
      line = "The body does not contain \"" + http.expectBody() + "\"\n" + line;
    }
    CheckResult result = new CheckResult(status, CheckOutput.head(line + answer.text(redactor)));
    return Certificates.checkExpiry(http.tls(), answer.session(), result);
  }

  private static CheckStatus status(CheckKind.Http http, HttpResult.Answered answer) {
    int code = answer.status();
    if (!http.expectStatus().isEmpty()) {
      return http.expectStatus().contains(code) ? CheckStatus.PASSING : CheckStatus.CRITICAL;
    }
    if (answer.isSuccess()) {
      return CheckStatus.PASSING;
    }
    return code == 429 ? CheckStatus.WARNING : CheckStatus.CRITICAL;
  }
}
