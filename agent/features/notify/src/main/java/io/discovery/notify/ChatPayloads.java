package io.discovery.notify;

import io.discovery.api.json.Json;
import io.discovery.api.json.Json.ExactNames;
import io.discovery.api.json.Json.OmitEmpty;
import io.discovery.notify.part.AlertMessage;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** The JSON for Slack and Teams. No output of a check can mention, link or format anything. */
final class ChatPayloads {
  /** Slack may split a longer text into several messages, of which only the first is code. */
  static final int MAX_SLACK_BYTES = 4000;

  /** Teams refuses a message above 28 KB, which includes what it adds to the request. */
  static final int MAX_TEAMS_BYTES = 20_000;

  /** A last paragraph up to this many characters, such as the commands, outlasts a cut. */
  private static final int MAX_KEPT_END = 300;

  private static final Pattern SLACK_ERROR = Pattern.compile("^\\s*\\{\\s*\"ok\"\\s*:\\s*false");
  private static final String TEAMS_ERROR = "endpoint returned HTTP error";

  /** One line of a card. */
  private record Block(String type, @OmitEmpty String spacing, List<TextRun> inlines)
      implements ExactNames {}

  /** Unlike a TextBlock, a TextRun has no Markdown. */
  private record TextRun(
      String type, String text, @OmitEmpty String weight, @OmitEmpty String fontType)
      implements ExactNames {}

  private ChatPayloads() {}

  /** Whether an answer with a successful status reports an error, as both services' may. */
  static boolean isError(NotifySettings.Format format, String body) {
    return switch (format) {
      case SLACK -> SLACK_ERROR.matcher(body).find();
      case TEAMS -> body.contains(TEAMS_ERROR);
      case JSON, ALERTMANAGER, PAGERDUTY -> false;
    };
  }

  /** A code block, which the text cannot end. */
  static String slack(AlertMessage message) {
    String block =
        fit(message.text(), MAX_SLACK_BYTES, text -> codeBlock(message.subject() + "\n\n" + text));
    return Json.text(Map.of("text", block));
  }

  private static String codeBlock(String text) {
    return "```\n"
        + text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;").replace('`', '\'')
        + "```";
  }

  /** A message with an Adaptive Card, which both workflows and connectors accept. */
  static String teams(AlertMessage message) {
    return fit(message.text(), MAX_TEAMS_BYTES, text -> card(message.subject(), text));
  }

  private static String card(String subject, String text) {
    List<Block> body = new ArrayList<>();
    body.add(block("", new TextRun("TextRun", subject, "bolder", "")));
    boolean continues = false;
    for (String line : text.lines().toList()) {
      if (!line.isBlank()) {
        body.add(block(continues ? "none" : "", new TextRun("TextRun", line, "", "monospace")));
      }
      continues = !line.isBlank();
    }
    return """
    {"type":"message","attachments":[{\
    "contentType":"application/vnd.microsoft.card.adaptive","contentUrl":null,"content":{\
    "$schema":"http://adaptivecards.io/schemas/adaptive-card.json",\
    "type":"AdaptiveCard","version":"1.2","msteams":{"width":"Full"},"body":%s}}]}\
    """
        .formatted(Json.text(body));
  }

  private static Block block(String spacing, TextRun line) {
    return new Block("RichTextBlock", spacing, List.of(line));
  }

  /** Encodes as much of the text as fits into a size that is measured after the encoding. */
  private static String fit(String text, int maxBytes, UnaryOperator<String> encode) {
    String whole = encode.apply(text);
    if (bytes(whole) <= maxBytes) {
      return whole;
    }
    int paragraph = text.lastIndexOf("\n\n");
    boolean keepsEnd = paragraph >= 0 && text.length() - paragraph <= MAX_KEPT_END;
    String end = "…" + (keepsEnd ? text.substring(paragraph) : "\n");
    int fitting = 0;
    int tooLong = text.codePointCount(0, keepsEnd ? paragraph : text.length());
    while (tooLong - fitting > 1) {
      int middle = (fitting + tooLong) >>> 1;
      if (bytes(encode.apply(head(text, middle) + end)) <= maxBytes) {
        fitting = middle;
      } else {
        tooLong = middle;
      }
    }
    return encode.apply(head(text, fitting) + end);
  }

  private static String head(String text, int codePoints) {
    return text.substring(0, text.offsetByCodePoints(0, codePoints));
  }

  private static int bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }
}
