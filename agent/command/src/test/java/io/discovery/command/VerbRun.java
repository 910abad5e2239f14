package io.discovery.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.api.parts.Feature;
import io.discovery.config.AgentConfig;
import io.discovery.config.AgentOptions;
import io.discovery.config.keys.CoreKeys;
import io.discovery.config.schema.ConfigSchema;
import io.discovery.document.Diagnosis;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The exit status and the output of a verb that has run in the process of the test. */
public record VerbRun(int status, String out, String err) {
  /** Runs a verb of the feature. The words are separated by spaces; each of the others is one. */
  public static VerbRun of(Feature feature, String words, String... more) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int status =
        RootCommand.execute(
            feature.verbs().values(),
            new KeysOnly(CoreKeys.with(feature.sections())),
            new PrintWriter(out, true),
            new PrintWriter(err, true),
            Stream.concat(Stream.of(words.split(" ", -1)), Stream.of(more)).toArray(String[]::new));
    return new VerbRun(status, out.toString(), err.toString());
  }

  /** Requires the status 0, and returns the standard output. */
  public String succeeds() {
    assertEquals(0, status, this::toString);
    return out;
  }

  /** Requires that status, and each of the texts on standard error. */
  public void fails(int expected, String... texts) {
    assertEquals(expected, status, this::toString);
    for (String each : texts) {
      assertTrue(err.contains(each), () -> "no \"" + each + "\" in " + this);
    }
  }

  /** An agent that has keys, and cannot be started. */
  private record KeysOnly(ConfigSchema schema) implements AgentProgram {
    @Override
    public String version() {
      return "0.0.0";
    }

    @Override
    public Optional<AgentOptions> options(List<String> arguments) {
      return Optional.empty();
    }

    @Override
    public List<Diagnosis> warnings(AgentConfig config) {
      return List.of();
    }

    @Override
    public List<Diagnosis> hostFailures(AgentConfig config) {
      return List.of();
    }
  }
}
