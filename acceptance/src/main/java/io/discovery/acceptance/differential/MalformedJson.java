package io.discovery.acceptance.differential;

/** The mistakes of bodies that are written by hand, or that arrive in part. */
final class MalformedJson {
  private static final int PERCENT = 2;

  private MalformedJson() {}

  /** Returns the body, now and then with a mistake that a trait names. */
  static String maybe(Case current, String body) {
    if (!current.chance(PERCENT)) {
      return body;
    }
    String mistake =
        current.oneOf("cut-off body", "text after the body", "repeated member", "null body");
    current.trait(mistake);
    return switch (mistake) {
      case "cut-off body" -> body.substring(0, current.random().nextInt(body.length()));
      case "text after the body" -> body + "}";
      case "repeated member" -> body.replaceFirst("(\"\\w+\":\"\\w+\")", "$1,$1");
      default -> "null";
    };
  }
}
