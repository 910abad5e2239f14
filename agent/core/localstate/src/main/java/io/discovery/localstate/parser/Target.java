package io.discovery.localstate.parser;

/** The host and port that a check connects to, read from {@code host:port}. */
record Target(String host, int port) {
  private static final String PORT =
      "([1-9][0-9]{0,3}|[1-5][0-9]{4}|6[0-4][0-9]{3}|65[0-4][0-9]{2}|655[0-2][0-9]|6553[0-5])";

  /** An IPv6 address needs brackets; an empty host means the machine itself. */
  static final String PATTERN =
      "(\\[[0-9A-Fa-f:.]+(%[^\\s\\[\\]/]+)?\\]|[^\\s:/\\[\\]\\u0000-\\u001f]*):" + PORT;

  static final ValueForm.Shape SHAPE =
      ValueForm.Shape.of(PATTERN, "is not host:port", "write localhost:8140 or [::1]:8140");

  /** Placeholder for the target of a check that is refused. */
  private static final Target NONE = new Target("", 0);

  /** Reads a text that matches {@link #SHAPE}, or an empty text. */
  static Target of(String text) {
    int colon = text.lastIndexOf(':');
    if (colon < 0) {
      return NONE;
    }
    String host = text.substring(0, colon);
    if (host.startsWith("[")) {
      host = host.substring(1, host.length() - 1);
    }
    int port = Integer.parseInt(text.substring(colon + 1));
    return new Target(host.isEmpty() ? "localhost" : host, port);
  }
}
