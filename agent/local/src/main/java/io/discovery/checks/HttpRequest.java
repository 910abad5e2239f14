package io.discovery.checks;

import io.discovery.document.secret.Headers;
import io.discovery.document.secret.Secret;
import io.discovery.document.url.HttpUrl;
import io.discovery.localstate.definition.CheckKind;
import java.util.Map;

/**
 * A request of a check, a watch handler or a notification channel.
 *
 * @param defaults the agent's own headers, which every server gets
 * @param header the user's headers, which replace the defaults and stay with the server of the URL
 * @param maxBodyBytes the body of the answer is read until it has this size
 */
public record HttpRequest(
    String method,
    HttpUrl url,
    Map<String, String> defaults,
    Headers header,
    Secret body,
    CheckKind.Tls tls,
    Redirects redirects,
    int maxBodyBytes) {

  /**
   * Which redirects are followed. Any other one is the answer. A body never follows one to another
   * host, or from https to http.
   */
  public enum Redirects {
    NONE,
    /** 307 and 308, after which the request is repeated with its body. */
    WITH_BODY,
    /** After 301, 302 and 303 the request becomes a GET. After 307 and 308 it keeps its body. */
    ALL
  }
}
