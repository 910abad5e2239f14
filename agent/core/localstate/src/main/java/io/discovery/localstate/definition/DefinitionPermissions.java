package io.discovery.localstate.definition;

/**
 * What the author of a definition may make the agent do.
 *
 * @param commands whether checks may run programs
 * @param paths whether checks may name the files that they read
 * @param reason why commands are refused
 * @param remedy the remedy for that
 */
public record DefinitionPermissions(boolean commands, boolean paths, String reason, String remedy) {
  /** The permissions of a file that only root and the agent's user can write. */
  public static final DefinitionPermissions FULL = new DefinitionPermissions(true, true, "", "");

  private static final DefinitionPermissions API =
      new DefinitionPermissions(
          false,
          false,
          "checks that run commands are not accepted over the API",
          "declare the check in a file, or set enable_script_checks");

  /**
   * The permissions of an API client.
   *
   * @param scriptChecks whether {@code enable_script_checks} is set
   */
  public static DefinitionPermissions overApi(boolean scriptChecks) {
    return scriptChecks ? FULL : API;
  }

  /** The permissions of a file that other users can write. */
  public static DefinitionPermissions withoutCommands(String reason, String remedy) {
    return new DefinitionPermissions(false, true, reason, remedy);
  }
}
