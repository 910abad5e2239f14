package io.discovery.api.http;

import io.discovery.document.DocumentException;
import io.discovery.document.Fields;
import io.discovery.document.JsonDocument;
import io.discovery.document.Problem;
import io.discovery.document.Problems;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Reads the JSON of request bodies, and reports its problems to the client. */
public final class BodyProblems {
  /** Name of the request body in messages. */
  public static final String SOURCE = "request body";

  /** Longest name or id, characters: four times the length of a DNS label. */
  private static final int MAX_NAME = 255;

  private static final Pattern UUID_FORM =
      Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

  private BodyProblems() {}

  /** Reads an object; refuses the request if it is no JSON, or if the reader finds problems. */
  public static <T> T read(byte[] body, Function<Fields, T> reader) {
    return read(body, BodyProblems::undecoded, BodyProblems::of, reader);
  }

  /**
   * Like {@link #read(byte[], Function)}, with other words.
   *
   * @param syntax the refusal of a text that is no JSON object
   * @param invalid the refusal for the problems of the reader
   */
  public static <T> T read(
      byte[] body,
      Function<List<Problem>, HttpProblem> syntax,
      Function<List<Problem>, HttpProblem> invalid,
      Function<Fields, T> reader) {
    Problems problems = new Problems(SOURCE);
    try {
      Fields fields = Fields.of(JsonDocument.readRequestObject(SOURCE, body), problems);
      T value = reader.apply(fields);
      fields.finishLeniently();
      if (!problems.none()) {
        throw invalid.apply(problems.all());
      }
      return value;
    } catch (DocumentException e) {
      throw syntax.apply(List.of(e.problem()));
    }
  }

  /** An empty body as an empty object. */
  public static byte[] orEmpty(byte[] body) {
    return body.length == 0 ? new byte[] {'{', '}'} : body;
  }

  /** Refuses any datacenter but this one. */
  public static void requireDatacenter(String requested, String ours) {
    if (!requested.isEmpty() && !requested.equalsIgnoreCase(ours)) {
      throw HttpProblem.bad(
          "No path to datacenter \"%s\": write \"%s\" or omit the datacenter"
              .formatted(requested, ours));
    }
  }

  /** Whether the text has the form 8-4-4-4-12 of hexadecimal digits. */
  public static boolean isUuid(String text) {
    return UUID_FORM.matcher(text).matches();
  }

  /** Like {@link #of}, after Consul's words for a body that it cannot decode. */
  public static HttpProblem undecoded(List<Problem> problems) {
    return HttpProblem.bad(ConsulErrorTexts.UNDECODED + ": " + of(problems).responseText());
  }

  /** Refuses a name that is too long or contains control characters. */
  public static void checkName(Fields fields, String key, String text) {
    if (text.length() > MAX_NAME) {
      fields.refuse(key, "is longer than " + MAX_NAME + " characters", "shorten it");
    }
    for (int i = 0; i < text.length(); i++) {
      if (Character.isISOControl(text.charAt(i))) {
        fields.refuse(key, "contains a control character", "use letters, digits and dashes");
        return;
      }
    }
  }

  /** Answers 400 with one line for each problem. */
  public static HttpProblem of(List<Problem> problems) {
    return ConsulErrorTexts.refusal(problems, _ -> "");
  }
}
