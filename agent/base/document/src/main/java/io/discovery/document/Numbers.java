package io.discovery.document;

import java.math.BigDecimal;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Normalises numbers: Lua and some template engines write 8080 as {@code 8080.0} or {@code 8.08e3}.
 */
final class Numbers {
  /**
   * Maximum length of a number that is normalised, in characters; it limits the time for
   * arithmetic.
   */
  private static final int LONGEST = 64;

  private static final Pattern NUMBER =
      Pattern.compile("-?[0-9]+(\\.[0-9]*)?([eE][-+]?[0-9]{1,2})?");

  private Numbers() {}

  /** The text of a string or a number; null for any other value. */
  static @Nullable String digits(Value value) {
    return switch (value) {
      case Value.Text text -> text.text();
      case Value.Num number -> number.plain();
      case Value.Obj _, Value.Arr _, Value.Bool _, Value.Null _ -> null;
    };
  }

  /**
   * The number without exponent and trailing zeros of the fraction. A text that is not a number is
   * returned unchanged.
   */
  static String plain(String number) {
    boolean integer = number.indexOf('.') < 0 && number.indexOf('e') < 0 && number.indexOf('E') < 0;
    if (integer || number.length() > LONGEST || !NUMBER.matcher(number).matches()) {
      return number;
    }
    return new BigDecimal(number).stripTrailingZeros().toPlainString();
  }

  /** The number as an integer; null if it is not an integer of at most 18 digits. */
  static @Nullable Long whole(String number) {
    String digits = plain(number);
    int from = digits.startsWith("-") ? 1 : 0;
    // 18 digits always fit into a long.
    if (digits.length() == from || digits.length() - from > 18) {
      return null;
    }
    for (int i = from; i < digits.length(); i++) {
      if (digits.charAt(i) < '0' || digits.charAt(i) > '9') {
        return null;
      }
    }
    return Long.valueOf(digits);
  }
}
