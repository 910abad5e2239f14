package io.discovery.cli.members;

import io.discovery.api.model.OperatorJson.KeyringJson;
import io.discovery.api.model.OperatorJson.RotationJson;
import io.discovery.command.ApiException;
import io.discovery.command.ApiVerb;
import io.discovery.command.Deadline;
import io.discovery.command.FormatOption;
import io.discovery.command.Response;
import io.discovery.gossip.keys.Key;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code keyring}: the gossip keys of all members, which can be changed while they run. */
@Command(
    name = "keyring",
    description = {
      "Lists or changes the keys of the gossip encryption on all members.",
      "If the servers manage the key, -rotate replaces it.",
      "To replace a key that you manage yourself, run this command three times: with -install NEW,"
          + " with -use NEW, and with -remove OLD."
    })
public final class KeyringCommand extends ApiVerb {
  private static final String PATH = "/v1/operator/keyring";
  private static final String ROTATION = PATH + "/rotation";

  /** Time for several rotations, because revocations may cause some first. */
  private static final Duration ROTATION_TIMEOUT = Duration.ofMinutes(1);

  @Mixin private FormatOption format;

  @ArgGroup(multiplicity = "1")
  private Action action = new Action();

  /** The options of which exactly one must be given. */
  private static final class Action {
    @Option(
        names = "-list",
        arity = "0..1",
        description = "Lists all keys, each with the number of members that have it.")
    private boolean list;

    @Option(
        names = "-list-primary",
        arity = "0..1",
        description = "Lists only the primary keys. A member encrypts gossip with its primary key.")
    private boolean listPrimary;

    @Option(
        names = "-rotate",
        arity = "0..1",
        description = "Replaces the gossip key if the servers manage it. Takes about ten seconds.")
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
        description = "Removes a key from all members. It must not be the primary key.")
    private @Nullable String remove;
  }

  @Option(
      names = "-force",
      description =
          "With -use: proceeds even if some members lack the key; those members are disconnected.")
  private boolean force;

  @Option(
      names = "-relay-factor",
      paramLabel = "<n>",
      description = "Number of members that relay a copy of each response, 0 to 5.")
  private int relayFactor;

  @Option(
      names = "-local-only",
      description = "Has no effect: -list always shows only the keys of this datacenter.")
  private boolean localOnly;

  @Override
  protected void run() {
    String query = "?relay-factor=" + relayFactor + (localOnly ? "&local-only=true" : "");
    if (action.rotate || action.install != null || action.use != null || action.remove != null) {
      format.requireText();
    }
    if (action.rotate) {
      rotate();
    } else if (action.install != null) {
      change("Installing new gossip encryption key", "POST", query, action.install);
    } else if (action.use != null) {
      String more = query + (force ? "&force=1" : "");
      change("Changing primary gossip encryption key", "PUT", more, action.use);
    } else if (action.remove != null) {
      change("Removing gossip encryption key", "DELETE", query, action.remove);
    } else if (action.list || action.listPrimary) {
      list(query, action.listPrimary ? KeyringJson::primaryKeys : KeyringJson::keys);
    } else {
      throw usageError(
          "Specify an action: -list, -list-primary, -rotate, -install, -use or -remove.");
    }
  }

  private void rotate() {
    println("==> Rotating gossip encryption key...");
    out().flush();
    Deadline deadline = new Deadline(ROTATION_TIMEOUT);
    Response answer;
    do {
      answer = client().send("PUT", ROTATION).okOr(409);
      if (!deadline.until(
          () -> client().get(ROTATION).as(RotationJson.class).phase().equals("complete"))) {
        throw new ApiException(
            "The key rotation did not finish within a minute, and continues in the"
                + " background. For details, read the agent log of the current leader.");
      }
    } while (answer.status() == 409);
    println("The new key is in use, and the old one is no longer accepted.");
  }

  private void change(String doing, String method, String query, String text) {
    Key key;
    try {
      key = new Key(text);
    } catch (IllegalArgumentException e) {
      throw new ApiException("This key is not valid: " + e.getMessage());
    }
    println("==> " + doing + "...");

    byte[] body = "{\"Key\": \"%s\"}".formatted(key.base64()).getBytes(StandardCharsets.UTF_8);
    client().send(method, PATH + query, body).ok();
  }

  private void list(String query, Function<KeyringJson, Map<String, Integer>> which) {
    if (format.isJson()) {
      format.printJson(client().get(PATH + query));
      return;
    }
    println("==> Gathering installed encryption keys...");
    for (KeyringJson pool : client().get(PATH + query).list(KeyringJson.class)) {
      println(pool.wan() ? "\nWAN:" : "\n" + pool.datacenter() + " (LAN):");
      if (pool.managed()) {
        println("  The servers manage the keys. These are their SHA-256 fingerprints:");
      }
      new TreeMap<>(pool.messages())
          .forEach((node, text) -> println("  ===> " + node + ": " + text));
      new TreeMap<>(which.apply(pool))
          .forEach(
              (key, holders) -> println("  %s [%s/%s]".formatted(key, holders, pool.numNodes())));
    }
  }
}
