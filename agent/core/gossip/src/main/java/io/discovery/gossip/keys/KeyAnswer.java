package io.discovery.gossip.keys;

import java.util.List;

/**
 * The answer of a member to a {@link KeyRequest}.
 *
 * @param done whether the member did it
 * @param message the reason of a failure, or a remark; may be empty
 * @param keys in base64, if they were requested
 * @param primary the key that it encrypts with, in base64, if it was requested; otherwise empty
 */
public record KeyAnswer(boolean done, String message, List<String> keys, String primary) {
  public KeyAnswer {
    keys = List.copyOf(keys);
  }
}
