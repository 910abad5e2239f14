package io.discovery.document;

import java.util.regex.Pattern;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.scanner.Scanner;
import org.yaml.snakeyaml.scanner.ScannerImpl;
import org.yaml.snakeyaml.tokens.AnchorToken;
import org.yaml.snakeyaml.tokens.DirectiveToken;
import org.yaml.snakeyaml.tokens.ScalarToken;
import org.yaml.snakeyaml.tokens.Token;

/**
 * Finds what is valid YAML here, but not for Puppet: dates, and the syntax that Ruby's parser,
 * libyaml, refuses.
 */
public final class RubyYaml {
  private static final Pattern TIMESTAMP =
      Pattern.compile(
          "\\d{4}-(1[012]|0?\\d)-([12]\\d|3[01]|0?\\d)"
              + "|-?\\d{4}-\\d\\d?-\\d\\d?([Tt]|\\s+)\\d\\d?:\\d\\d:\\d\\d(\\.\\d*)?"
              + "(\\s*(Z|[-+]\\d\\d?:?(\\d\\d)?))?");

  private static final Pattern ESCAPE = Pattern.compile("\\\\(?:(?:u|U0000)([dD][89a-fA-F])|.)");
  private static final Pattern COLON_WITHOUT_SPACE = Pattern.compile(":[,?\\[\\]{}]");

  private final String source;

  /** The parser's positions count code points. */
  private final int[] text;

  private int flowDepth;
  private boolean tagged;

  private RubyYaml(String source, String text) {
    this.source = source;
    this.text = text.codePoints().toArray();
  }

  /**
   * Checks a document that {@link DataDocuments#yaml} accepts.
   *
   * @throws DocumentException for the first such place; it has no value, which may be secret
   */
  public static void check(String source, byte[] bytes) throws DocumentException {
    String text = new String(Utf8.decode(source, bytes));
    RubyYaml checker = new RubyYaml(source, text);
    Scanner tokens = new ScannerImpl(new StreamReader(text), new LoaderOptions());
    while (!tokens.checkToken(Token.ID.StreamEnd)) {
      checker.check(tokens.getToken());
    }
  }

  private void check(Token token) throws DocumentException {
    if (token instanceof ScalarToken scalar) {
      checkScalar(scalar);
    } else if (token instanceof AnchorToken anchor && !anchor.getValue().matches("[\\w-]+")) {
      throw refuse(token, "the name of this anchor", "use ASCII letters, digits, - and _");
    } else if (token instanceof DirectiveToken<?> directive
        && !directive.getName().matches("YAML|TAG")) {
      throw refuse(token, "this directive", "remove it");
    }
    Token.ID id = token.getTokenId();
    tagged = id == Token.ID.Tag || (tagged && id == Token.ID.Anchor);
    flowDepth +=
        switch (id) {
          case FlowMappingStart, FlowSequenceStart -> 1;
          case FlowMappingEnd, FlowSequenceEnd -> -1;
          default -> 0;
        };
  }

  private void checkScalar(ScalarToken scalar) throws DocumentException {
    if (scalar.getPlain() && !tagged && TIMESTAMP.matcher(scalar.getValue()).matches()) {
      throw refuse(scalar, "an unquoted date or time", "put it in quotes");
    }
    if (scalar.getPlain()
        && flowDepth > 0
        && COLON_WITHOUT_SPACE.matcher(written(scalar, 2)).find()) {
      throw refuse(scalar, "this colon", "add a space after it, or put the text in quotes");
    }
    if (scalar.getStyle() == ScalarStyle.DOUBLE_QUOTED
        && ESCAPE.matcher(written(scalar, 0)).results().anyMatch(each -> each.group(1) != null)) {
      throw refuse(scalar, "an escaped surrogate (U+D800 to U+DFFF)", "write the character itself");
    }
  }

  /** The text of a token, and some characters after it. */
  private String written(Token token, int more) {
    int start = token.getStartMark().getIndex();
    return new String(
        text, start, Math.min(token.getEndMark().getIndex() + more, text.length) - start);
  }

  private DocumentException refuse(Token token, String what, String remedy) {
    Mark mark = token.getStartMark();
    Position at = new Position(mark.getLine() + 1, mark.getColumn() + 1);
    return JsonDocument.refuse(source, at, "", "Puppet's YAML parser refuses " + what, remedy);
  }
}
