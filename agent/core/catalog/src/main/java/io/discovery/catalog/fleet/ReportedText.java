package io.discovery.catalog.fleet;

/** Bounds the texts that agents report. */
public final class ReportedText {
  /** Characters: a commit with its author and subject, or the longest name in DNS. */
  static final int MAX_LENGTH = 255;

  /** Characters that are kept of the end of a longer text, where a commit's hash may be. */
  private static final int END_LENGTH = 64;

  private static final String GAP = "...";

  private ReportedText() {}

  /** The text on one line, and without its middle if it is too long. */
  public static String of(String text) {
    String bounded = text;
    if (text.codePointCount(0, text.length()) > MAX_LENGTH) {
      bounded =
          text.substring(0, text.offsetByCodePoints(0, MAX_LENGTH - END_LENGTH - GAP.length()))
              + GAP
              + text.substring(text.offsetByCodePoints(text.length(), -END_LENGTH));
    }
    for (int i = 0; i < bounded.length(); i++) {
      if (Character.isISOControl(bounded.charAt(i))) {
        bounded = bounded.replace(bounded.charAt(i), ' ');
      }
    }
    return bounded;
  }
}
