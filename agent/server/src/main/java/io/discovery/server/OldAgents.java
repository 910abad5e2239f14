package io.discovery.server;

import io.discovery.backend.CommandFailure;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.document.LogText;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Tells agents before 0.6.0 that they are too old. Their calls look like those of 0.6.0, so only
 * gossip knows their version. The refusal of a write is what such an agent logs. Any thread.
 */
public final class OldAgents {
  private static final System.Logger LOG = System.getLogger("io.discovery.members");
  private static final Pattern OLD = Pattern.compile("0\\.[1-5]\\.\\d{1,3}");

  /** The versions by the folded names of the members. */
  private volatile Map<String, String> old = Map.of();

  /** Sets the versions of the living members, by their names, and logs each new old one. */
  public synchronized void found(Map<String, String> versions) {
    Map<String, String> found = new HashMap<>();
    versions.forEach((member, version) -> {
      if (OLD.matcher(version).matches()) {
        String name = FoldedNames.fold(member);
        found.put(name, version);
        if (!old.containsKey(name)) {
          LOG.log(System.Logger.Level.WARNING, refusal(name, version));
        }
      }
    });
    old = found;
  }

  /**
   * Checks the sender of a command.
   *
   * @throws CommandFailure if it is too old
   */
  void check(String agent) {
    String version = old.get(FoldedNames.fold(agent));
    if (version != null) {
      throw new CommandFailure(CommandFailure.Kind.REFUSED, refusal(agent, version));
    }
  }

  private static String refusal(String agent, String version) {
    return "the agent %s is too old for this cluster, because it runs %s; upgrade it to 0.6.0, and then to the version of the servers"
        .formatted(LogText.value(agent), version);
  }
}
