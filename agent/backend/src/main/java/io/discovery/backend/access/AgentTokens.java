package io.discovery.backend.access;

import io.discovery.catalog.acl.AclToken;
import io.discovery.os.PrivateFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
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

  /** Longest secret, characters. Generated ones have 36. */
  private static final int MAX_SECRET = 256;

  private final @Nullable Path file;
  private final Map<Kind, String> tokens = new ConcurrentHashMap<>();
  private final Map<Kind, String> setOverHttp = new EnumMap<>(Kind.class);
  private volatile Runnable listener = () -> {};

  /** Reads the stored tokens, which override the configured ones, as in Consul. */
  public AgentTokens(AccessConfig.Acl config, Path data) throws IOException {
    file = config.persistTokens() ? data.resolve("acl-tokens") : null;
    if (file != null && Files.exists(file)) {
      for (String line : Files.readAllLines(file, StandardCharsets.ISO_8859_1)) {
        for (Kind kind : Kind.values()) {
          if (line.startsWith(kind + " ")) {
            setOverHttp.put(kind, line.substring(kind.name().length()).strip());
          }
        }
      }
    }
    tokens.putAll(config.tokens());
    tokens.putAll(setOverHttp);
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
    if (file != null) {
      Map<Kind, String> next = new EnumMap<>(setOverHttp);
      next.put(kind, secret);
      StringBuilder lines = new StringBuilder();
      next.forEach((each, value) -> lines.append(each).append(' ').append(value).append('\n'));
      PrivateFile.replace(file, lines.toString().getBytes(StandardCharsets.ISO_8859_1));
    }
    setOverHttp.put(kind, secret);
    tokens.put(kind, secret);
    listener.run();
  }
}
