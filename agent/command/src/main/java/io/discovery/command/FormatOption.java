package io.discovery.command;

import io.discovery.api.json.Json;
import java.io.ByteArrayOutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * The option {@code -format}, which every verb that reads has as a mixin. With JSON, standard
 * output has nothing else, and the exit status is the same as with text.
 */
public class FormatOption {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  private String format = "pretty";

  @Option(names = "-format", paramLabel = "<format>", description = "pretty (default) or json.")
  final void set(String name) {
    format = name;
    if (!isKnown()) {
      parsedUnknown(name);
    }
  }

  /** Lets a subclass refuse an unknown format before the verb runs. */
  protected void parsedUnknown(String name) {}

  private boolean isKnown() {
    return format.equals("json") || format.equals("pretty");
  }

  /** Fails for an unknown format. A verb whose text is JSON, too, needs no other call. */
  public final void requireKnown() {
    if (!isKnown()) {
      throw new ApiException("Unknown format: " + format + "; use \"pretty\" or \"json\".");
    }
  }

  public final boolean isJson() {
    requireKnown();
    return format.equals("json");
  }

  /** Refuses JSON if the verb is about to make a change, of which it only prints a sentence. */
  public final void requireText() {
    if (isJson()) {
      throw usageError("-format=json is only for listing; omit it to make a change.");
    }
  }

  /**
   * Prints the value as JSON, or runs the code that prints it as text.
   *
   * @param value a {@link Response}, which keeps the members that this version does not know, or
   *     what {@link Json} writes
   */
  public final void print(Object value, Runnable text) {
    if (isJson()) {
      printJson(value);
    } else {
      text.run();
    }
  }

  /** Prints the value as {@link #print} does for JSON. */
  public final void printJson(Object value) {
    out().println(indented(value));
  }

  /** The escapes for a terminal are also those of JSON, which permits some control characters. */
  static String indented(Object value) {
    if (value instanceof Response response) {
      return TerminalText.of(JsonValues.indented(response.as(Json.Raw.class).text()));
    }
    byte[] json = Json.write(value, /* pretty= */ true, new ByteArrayOutputStream());
    return TerminalText.of(new String(json, StandardCharsets.UTF_8));
  }

  protected final PrintWriter out() {
    return spec.commandLine().getOut();
  }

  protected final ParameterException usageError(String message) {
    return new ParameterException(spec.commandLine(), message);
  }
}
