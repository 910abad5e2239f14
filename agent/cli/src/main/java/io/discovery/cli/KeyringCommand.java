package io.discovery.cli;

import io.discovery.command.ApiClient;
import io.discovery.command.ApiException;
import io.discovery.command.Deadline;
import io.discovery.command.HttpOptions;
import io.discovery.document.Value;
import io.discovery.gossip.keys.Key;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code keyring}: the gossip keys of all members, which can be changed while they run. */
@Command(
    name = "keyring",
    description = {
      "Lists or changes the keys of the gossip encryption on all members.",
      "If the servers manage the key, -rotate replaces it.",
      "To replace a key of your own: -install the new key, -use it, -remove the old one."
    })
final class KeyringCommand implements Callable<Integer> {
  private static final String PATH = "/v1/operator/keyring";
  private static final String ROTATION = PATH + "/rotation";

  /** Time for several rotations, because revocations may cause some first. */
  private static final Duration ROTATION_TIMEOUT = Duration.ofMinutes(1);

  @Mixin private HttpOptions http;
  @Spec private CommandSpec spec;

  @ArgGroup(multiplicity = "1")
  private Action action = new Action();

  /** The options of which exactly one must be given. */
  private static final class Action {
    @Option(
        names = "-list",
        arity = "0..1",
        fallbackValue = "true",
        description = "Lists all keys, each with the number of members that have it.")
    private boolean list;

    @Option(
        names = "-list-primary",
        arity = "0..1",
        fallbackValue = "true",
        description = "Lists the primary keys, with which members encrypt.")
    private boolean listPrimary;

    @Option(
        names = "-rotate",
        arity = "0..1",
        fallbackValue = "true",
        description = "Replaces the key that the servers manage, in about ten seconds.")
    private boolean rotate;

    @Option(
        names = "-install",
        paramLabel = "<key>",
        description = "Installs a key on all members, for decryption only.")
    private @Nullable String install;

    @Option(
        names = "-use",
        paramLabel = "<key>",
        description = "Makes all members encrypt with an installed key.")
    private @Nullable String use;

    @Option(
        names = "-remove",
        paramLabel = "<key>",
        description = "Removes a key that no member encrypts with.")
    private @Nullable String remove;
  }

  @Option(
      names = "-force",
      arity = "0..1",
      fallbackValue = "true",
      description = "With -use: proceeds even if some members lack the key; they are disconnected.")
  private boolean force;

  @Option(
      names = "-relay-factor",
      paramLabel = "<n>",
      defaultValue = "0",
      description = "Number of members that relay a copy of each response, 0 to 5.")
  private int relayFactor;

  @Option(
      names = "-local-only",
      arity = "0..1",
      fallbackValue = "true",
      description = "With -list: only the keys of this datacenter, which is always the case.")
  private boolean localOnly;

  @Override
  public Integer call() {
    String query = "?relay-factor=" + relayFactor + (localOnly ? "&local-only=true" : "");
    if (action.rotate) {
      return rotate();
    }
    if (action.install != null) {
      return change("Installing new gossip encryption key", "POST", query, action.install);
    }
    if (action.use != null) {
      String more = query + (force ? "&force=1" : "");
      return change("Changing primary gossip encryption key", "PUT", more, action.use);
    }
    if (action.remove != null) {
      return change("Removing gossip encryption key", "DELETE", query, action.remove);
    }
    if (!action.list && !action.listPrimary) {
      throw new ParameterException(
          spec.commandLine(),
          "Name an action: -list, -list-primary, -rotate, -install, -use or -remove.");
    }
    return list(query, action.listPrimary ? "PrimaryKeys" : "Keys");
  }

  private int rotate() {
    PrintWriter out = spec.commandLine().getOut();
    out.println("==> Rotating gossip encryption key...");
    out.flush();
    Deadline deadline = new Deadline(ROTATION_TIMEOUT);
    ApiClient.Answer answer;
    do {
      answer = http.client().send("PUT", ROTATION, new byte[0]);
      if (answer.status() != 200 && answer.status() != 409) {
        throw ApiClient.refused(answer);
      }
      if (!deadline.until(
          () -> Json.text(http.client().json(ROTATION), "Phase").equals("complete"))) {
        throw new ApiException(
            "The rotation is not complete after a minute, and continues. See the log of the"
                + " leader.");
      }
    } while (answer.status() == 409);
    out.println("The new key is in use, and the old one is no longer accepted.");
    return 0;
  }

  private int change(String doing, String method, String query, String text) {
    Key key;
    try {
      key = new Key(text);
    } catch (IllegalArgumentException e) {
      throw new ApiException("This key is not valid: " + e.getMessage());
    }
    spec.commandLine().getOut().println("==> " + doing + "...");
    byte[] body = "{\"Key\": \"%s\"}".formatted(key.base64()).getBytes(StandardCharsets.UTF_8);
    ApiClient.Answer answer = http.client().send(method, PATH + query, body);
    if (answer.status() != 200) {
      throw ApiClient.refused(answer);
    }
    return 0;
  }

  private int list(String query, String which) {
    PrintWriter out = spec.commandLine().getOut();
    out.println("==> Gathering installed encryption keys...");
    for (Value pool : Json.items(http.client().json(PATH + query))) {
      boolean wan = Json.text(pool, "WAN").equals("true");
      out.println();
      out.println(wan ? "WAN:" : Json.text(pool, "Datacenter") + " (LAN):");
      if (Json.text(pool, "Managed").equals("true")) {
        out.println("  The servers manage the keys. These are their SHA-256 fingerprints:");
      }
      new TreeMap<>(Json.members(Json.member(pool, "Messages")))
          .forEach((node, message) -> out.println("  ===> " + node + ": " + Json.text(message)));
      String members = Json.text(pool, "NumNodes");
      new TreeMap<>(Json.members(Json.member(pool, which)))
          .forEach(
              (key, holders) ->
                  out.println("  %s [%s/%s]".formatted(key, Json.text(holders), members)));
    }
    return 0;
  }
}
