package io.discovery.templates;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The value of a key in a template. One that is not UTF-8 stops the file only if it is used. */
record KeyText(Source.Key of) implements CharSequence {
  private static final Pattern ONE_LINE = Pattern.compile("\uFEFF?([^\r\n]*)(\r?\n)?");

  /** A value of one line without what an editor adds to it; any other value as it is. */
  String line() {
    Matcher one = ONE_LINE.matcher(toString());
    return one.matches() ? one.group(1) : toString();
  }

  @Override
  public int length() {
    return of.value().length();
  }

  @Override
  public char charAt(int index) {
    return toString().charAt(index);
  }

  @Override
  public CharSequence subSequence(int start, int end) {
    return toString().subSequence(start, end);
  }

  @Override
  public String toString() {
    if (of.binary()) {
      throw new Rendering.Stuck(
          "the value of the key %s is not UTF-8; store it as UTF-8".formatted(of.key()));
    }
    return of.value();
  }
}
