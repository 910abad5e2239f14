package io.discovery.command;

import io.discovery.document.DocumentException;
import io.discovery.document.JsonDocument;
import io.discovery.document.Value;
import java.nio.charset.StandardCharsets;

/**
 * A response of an agent.
 *
 * @param index its {@code X-Consul-Index}; 0 if there is none
 * @param filtered whether the agent says that it hides entries from the token; Consul 1.8 never
 *     does
 */
public record Response(int status, byte[] body, long index, boolean filtered) {
  public static final String INDEX = "X-Consul-Index";

  /** Maximum size of a response: enough for every key of a large store. */
  static final int MAX_BYTES = 256 << 20;

  /** Returns this response; any status other than 200 is a failure. */
  public Response ok() {
    return okOr(200);
  }

  /** Like {@link #ok}, but accepts one more status. */
  public Response okOr(int accepted) {
    if (status != 200 && status != accepted) {
      throw new ApiException(refusal());
    }
    return this;
  }

  /** The message for a status that the caller does not expect. */
  public String refusal() {
    if (status == 401 && body.length == 0) {
      // The JDK discards the body of this status if the request had a streamed body.
      return "Unexpected response code: 401 (ACL support disabled, or a proxy needs a password);"
          + " check acl.enabled in the agent's configuration.";
    }
    return "Unexpected response code: " + status + " (" + text().strip() + ")";
  }

  public String text() {
    return new String(body, StandardCharsets.UTF_8);
  }

  /** Whether a conditional write has succeeded. */
  public boolean isTrue() {
    return text().strip().equals("true");
  }

  /** The body with all its members. */
  public Value json() {
    try {
      return JsonDocument.read("response", body, MAX_BYTES);
    } catch (DocumentException e) {
      throw new ApiException("The agent's response is not JSON: " + e.getMessage());
    }
  }
}
