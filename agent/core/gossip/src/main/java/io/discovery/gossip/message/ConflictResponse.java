package io.discovery.gossip.message;

import java.util.Map;

/**
 * The record that a member has for a name: the answer in a name conflict.
 *
 * @param status number of the status in the protocol
 */
public record ConflictResponse(
    String name,
    Endpoint endpoint,
    Map<String, String> tags,
    int status,
    ProtocolVersions versions) {
  public ConflictResponse {
    tags = Map.copyOf(tags);
  }
}
