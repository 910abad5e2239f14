package io.discovery.catalog;

/**
 * Who has asked for a command, as the server that received the request has found. It is stored in
 * the log entry and has no effect on the state.
 *
 * @param client such as {@code local user root on web1}
 * @param accessor accessor id of the request's token, or empty
 */
public record Origin(String client, String accessor) {
  /** A server itself, or any client of a server up to 0.4.0. */
  public static final Origin NONE = new Origin("", "");

  /** Longest client, characters: two host names. Another agent may have supplied parts of it. */
  private static final int MAX_CLIENT = 600;

  public Origin {
    client = client.substring(0, Math.min(client.length(), MAX_CLIENT));
  }
}
