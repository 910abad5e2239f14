package io.discovery.acceptance.fleet;

import java.util.List;

/**
 * The result of a run of the Puppet agent.
 *
 * @param status by {@code --detailed-exitcodes}: 0 nothing changed, 2 changes, 4 failures, 6 both
 * @param output what it printed
 */
public record PuppetRun(int status, String output) {
  private static final int CHANGED = 2;

  /** Returns this result, or fails if the run had failures. */
  public PuppetRun requireSuccess() {
    if ((status != 0 && status != CHANGED) || !errors().isEmpty()) {
      throw new AssertionError("the run ended with " + status + ": " + output);
    }
    return this;
  }

  /** Returns whether the run changed something without failures. */
  public boolean changed() {
    return requireSuccess().status == CHANGED;
  }

  /** Returns the lines that are errors. */
  public List<String> errors() {
    return output.lines().filter(line -> line.startsWith("Error")).toList();
  }

  /** Returns the lines that are warnings, except Facter's about its environment. */
  public List<String> warnings() {
    return output
        .lines()
        .filter(line -> line.startsWith("Warning") && !line.startsWith("Warning: Facter:"))
        .toList();
  }

  /** Returns the lines about this resource, given a part of its name. */
  public List<String> about(String resource) {
    return output.lines().filter(line -> line.contains(resource)).toList();
  }
}
