package io.discovery.backend.access;

import io.discovery.catalog.acl.AclToken;
import io.discovery.catalog.values.Sha256;
import io.discovery.os.PrivateFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The tokens that an agent uses itself, from its configuration or set over HTTP. Any thread. */
public final class AgentTokens {
  /** The purposes of tokens, named as in {@code acl.tokens}. */
  public enum Kind {
    /** Registers this node and its services. */
    AGENT,
    /** Reads for DNS. */
    DNS,
    /** Applies to requests without a token, and replaces the two above. */
    DEFAULT,
    /** Controls this agent while no server can be reached. Servers do not know it. */
    AGENT_RECOVERY
  }

  private static final System.Logger LOG = System.getLogger("io.discovery.access");

  /** Begins the lines of the file with {@link SetToken#replaces}, which older versions skip. */
  private static final String REPLACES = "REPLACES_";

  /**
   * A token that was set over HTTP.
   *
   * @param replaces digest of the token that was configured then; it does not override a later one
   */
  private record SetToken(String secret, String replaces) {}

  /** Longest secret, characters. Generated ones have 36. */
  private static final int MAX_SECRET = 256;

  private final @Nullable Path file;
  private final Map<Kind, String> tokens = new ConcurrentHashMap<>();
  private final Map<Kind, SetToken> setOverHttp = new EnumMap<>(Kind.class);
  private Map<Kind, String> configured;
  private volatile Runnable listener = () -> {};

  /** Reads the stored tokens. Blocks. */
  public AgentTokens(AccessConfig.Acl config, Path data) throws IOException {
    file = config.persistTokens() ? data.resolve("acl-tokens") : null;
    configured = config.tokens();
    if (file != null && Files.exists(file)) {
      read(file);
    }
    update();
  }

  private void read(Path stored) throws IOException {
    Map<String, String> lines = new HashMap<>();
    for (String line : Files.readAllLines(stored, StandardCharsets.ISO_8859_1)) {
      int space = Math.max(0, line.indexOf(' '));
      lines.put(line.substring(0, space), line.substring(space).strip());
    }
    for (Kind kind : Kind.values()) {
      String secret = lines.get(kind.name());
      if (secret != null) {
        setOverHttp.put(
            kind, new SetToken(secret, lines.getOrDefault(REPLACES + kind, digest(kind))));
      }
    }
    if (setOverHttp.keySet().stream().anyMatch(kind -> !lines.containsKey(REPLACES + kind))) {
      try {
        store(setOverHttp);
      } catch (IOException e) {
        // A full disk must not prevent a start, and the next one tries again.
        LOG.log(System.Logger.Level.DEBUG, "tokens of an older version not rewritten", e);
      }
    }
  }

  private String digest(Kind kind) {
    return Sha256.hex(configured.getOrDefault(kind, "").getBytes(StandardCharsets.ISO_8859_1));
  }

  private void update() {
    for (Kind kind : Kind.values()) {
      String own = configured.get(kind);
      SetToken set = setOverHttp.get(kind);
      if (set != null && (own == null || set.replaces().equals(digest(kind)))) {
        tokens.put(kind, set.secret());
        if (own != null && !own.equals(set.secret())) {
          LOG.log(
              System.Logger.Level.WARNING,
              "acl.tokens."
                  + kind.name().toLowerCase(Locale.ROOT)
                  + " is not used, because `discovery acl set-agent-token` has replaced it;"
                  + " configure the token that the agent is to use");
        }
      } else if (own != null) {
        tokens.put(kind, own);
      } else {
        tokens.remove(kind);
      }
    }
  }

  /** Applies the tokens of a reloaded configuration. */
  public synchronized void configure(Map<Kind, String> now) {
    if (!now.equals(configured)) {
      configured = now;
      update();
      listener.run();
    }
  }

  /** Whether the text can be sent as a token in a header. */
  public static boolean isWellFormed(String secret) {
    return secret.length() <= MAX_SECRET && secret.chars().allMatch(c -> c >= ' ' && c <= '~');
  }

  /** The secret for a purpose; empty if none is set. */
  public String get(Kind kind) {
    return tokens.getOrDefault(kind, "");
  }

  /** The secret for requests without a token. */
  public String forRequests() {
    return get(Kind.DEFAULT).isEmpty() ? AclToken.ANONYMOUS_SECRET : get(Kind.DEFAULT);
  }

  /** The secret for DNS. */
  public String forDns() {
    return get(Kind.DNS).isEmpty() ? forRequests() : get(Kind.DNS);
  }

  /** The secrets with which this agent calls servers, one on each line. */
  public String forCalls() {
    return tokens.isEmpty()
        ? ""
        : String.join("\n", get(Kind.AGENT), get(Kind.DNS), get(Kind.DEFAULT));
  }

  /** Sets what runs after each change. */
  public void onChange(Runnable changed) {
    listener = changed;
  }

  /** Replaces a token. Blocks; nothing changes if it cannot be stored. */
  public synchronized void set(Kind kind, String secret) throws IOException {
    Map<Kind, SetToken> next = new EnumMap<>(setOverHttp);
    next.put(kind, new SetToken(secret, digest(kind)));
    store(next);
    setOverHttp.putAll(next);
    tokens.put(kind, secret);
    listener.run();
  }

  private void store(Map<Kind, SetToken> all) throws IOException {
    if (file != null) {
      StringBuilder lines = new StringBuilder();
      all.forEach((kind, set) -> {
        lines.append(kind).append(' ').append(set.secret()).append('\n');
        lines.append(REPLACES).append(kind).append(' ').append(set.replaces()).append('\n');
      });
      PrivateFile.replace(file, lines.toString().getBytes(StandardCharsets.ISO_8859_1));
    }
  }
}
