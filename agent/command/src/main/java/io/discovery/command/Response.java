package io.discovery.command;

import io.discovery.api.json.Json;
import io.discovery.catalog.refusal.RefusalCode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;

/**
 * A response of an agent.
 *
 * @param index its {@code X-Consul-Index}; 0 if there is none
 * @param filtered whether the agent says that it hides entries from the token; Consul 1.8 never
 *     does
 * @param refusalLabel its {@link RefusalCode#HEADER}, or null
 */
public record Response(
    int status, byte[] body, long index, boolean filtered, @Nullable String refusalLabel) {
  public static final String INDEX = "X-Consul-Index";

  /** Returns this response; any status other than 200 is a failure. */
  public Response ok() {
    return okOr(200);
  }

  /** Like {@link #ok}, but accepts one more status. */
  public Response okOr(int accepted) {
    if (status != 200 && status != accepted) {
      throw status >= 500 || status == 429
          ? new ApiException.Unavailable(refusal())
          : new ApiException(refusal());
    }
    return this;
  }

  /** The message for a status that the caller does not expect. */
  public String refusal() {
    if (status == 401 && body.length == 0) {
      // The JDK discards the body of this status if the request had a streamed body.
      return "Unexpected response code: 401 (ACL support disabled). Check acl.enabled in the"
          + " agent's configuration. If ACLs are enabled, the 401 may come from a proxy that"
          + " requires a password.";
    }
    return "Unexpected response code: " + status + " (" + text().strip() + ")";
  }

  /** Whether this is an error with that cause. */
  public boolean isRefused(RefusalCode code) {
    return status != 200 && RefusalCode.received(refusalLabel) == code;
  }

  public String text() {
    return new String(body, StandardCharsets.UTF_8);
  }

  /** Whether a conditional write has succeeded. */
  public boolean isTrue() {
    return text().strip().equals("true");
  }

  public <T> T as(Class<T> type) {
    return parsed(() -> Json.read(body, type));
  }

  public <T> T as(TypeReference<T> type) {
    return parsed(() -> Json.read(body, type));
  }

  /** The body as a list, which is empty if the status is 404. */
  public <T> List<T> list(Class<T> element) {
    return status == 404 ? List.of() : parsed(() -> Json.readList(body, element));
  }

  private static <T> T parsed(Supplier<T> reader) {
    try {
      return reader.get();
    } catch (IllegalArgumentException e) {
      throw new ApiException("The agent's response is not JSON: " + e.getMessage());
    }
  }
}
