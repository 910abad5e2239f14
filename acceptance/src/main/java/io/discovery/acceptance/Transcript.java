package io.discovery.acceptance;

import static java.util.stream.Collectors.joining;

import io.discovery.acceptance.Command.Finished;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Executes a block of the manual that has commands after prompts, and their output.
 *
 * <p>A command without output runs once and must succeed. One with output is repeated until it
 * prints those lines, in any order and with any exit status. Spacing and IPv4 addresses may differ.
 * An ellipsis stands for any text, and on a line of its own for any further lines.
 */
public final class Transcript {
  private static final String ANY = "…";

  /** The exit status of {@code puppet agent -t} after changes without failures. */
  private static final int CHANGED = 2;

  private Transcript() {}

  /** Runs each command in a shell, in the directory of the block's last {@code cd}. */
  public static void run(String block, Function<String, Finished> shell) {
    String directory = "";
    for (String step : block.split("(?m)^(?=[#$] )", -1)) {
      List<String> lines = step.lines().toList();
      String command = lines.getFirst().substring(2);
      String script = directory + command;
      List<String> shown = lines.subList(1, lines.size());
      if (shown.isEmpty()) {
        requireSuccess(command, shell.apply(script));
      } else {
        Eventually.await(step, () -> shell.apply(script).output(), seen -> matches(shown, seen));
      }
      if (command.startsWith("cd ")) {
        directory = script + "\n";
      }
    }
  }

  private static void requireSuccess(String command, Finished run) {
    if (run.status() != 0 && !(run.status() == CHANGED && command.equals("puppet agent -t"))) {
      throw new AssertionError(command + " ended with " + run.status() + ": " + run.output());
    }
  }

  static boolean matches(List<String> shown, String output) {
    List<String> left = new ArrayList<>(output.lines().map(Transcript::normalize).toList());
    left.removeIf(String::isEmpty);
    for (String line : shown) {
      if (line.equals(ANY)) {
        continue;
      }
      String pattern =
          Arrays.stream(normalize(line).split(ANY, -1)).map(Pattern::quote).collect(joining(".*"));
      var found = left.stream().filter(each -> each.matches(pattern)).findFirst();
      if (found.isEmpty()) {
        return false;
      }
      left.remove(found.get());
    }
    return left.isEmpty() || shown.contains(ANY);
  }

  private static String normalize(String line) {
    return line.strip().replaceAll("\\s+", " ").replaceAll("\\d+(\\.\\d+){3}", "ADDRESS");
  }
}
