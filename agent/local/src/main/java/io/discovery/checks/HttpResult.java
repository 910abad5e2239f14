package io.discovery.checks;

import io.discovery.document.secret.Redactor;
import io.discovery.document.secret.Secret;
import io.discovery.document.url.HttpUrl;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** How an {@link HttpRequest} ended. The server's texts are secrets: it may quote the request. */
public sealed interface HttpResult {
  /** The method of the last request in the chain of redirects. */
  String method();

  /** The URL of that request. */
  HttpUrl url();

  /**
   * The server has sent a status.
   *
   * @param reason the text after the status
   * @param retryAfter the header {@code Retry-After}; empty without one
   * @param isWhole false if the body ends at the size limit, the timeout or an error
   * @param session null without TLS
   * @param elsewhere the address of another host to which a redirect has led; or empty
   */
  record Answered(
      String method,
      HttpUrl url,
      int status,
      Secret reason,
      Secret retryAfter,
      Secret body,
      boolean isWhole,
      @Nullable SSLSession session,
      String elsewhere)
      implements HttpResult {
    public boolean isSuccess() {
      return status >= 200 && status <= 299;
    }

    /** The body without the secrets of the request. */
    public String text(Redactor redactor) {
      return isWhole ? redactor.apply(body.reveal()) : redactor.applyToHead(body.reveal());
    }
  }

  /**
   * There is no answer.
   *
   * @param why contains no text of the server, but may name the host of {@link #url}
   * @param detail the message of the HTTP library, which may quote the server; or empty
   */
  record Failed(String method, HttpUrl url, String why, Secret detail) implements HttpResult {}
}
