package io.discovery.backend.forwarding;

import io.discovery.catalog.refusal.RefusalCode;
import java.util.List;

/**
 * The response to a {@link ForwardedRequest}.
 *
 * @param about as in the request; empty if a server of an older version has answered the request
 *     itself
 */
public record ForwardedResponse(
    int status, List<ForwardedRequest.Header> headers, ResponsePart body, String about) {
  public ForwardedResponse {
    headers = List.copyOf(headers);
  }

  /** The cause of an error. */
  public RefusalCode code() {
    String label =
        headers.stream()
            .filter(each -> each.name().equalsIgnoreCase(RefusalCode.HEADER))
            .map(ForwardedRequest.Header::value)
            .findAny()
            .orElse("");
    return RefusalCode.received(label);
  }
}
