package io.discovery.acl;

import io.discovery.catalog.acl.AclToken;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.SequencedMap;
import java.util.Set;

/**
 * Limits how fast a client can guess tokens. A client that has sent too many different unknown
 * tokens can use only those that it has used before, until the minute is over. So one program with
 * an outdated token does not lock out the others on its machine. Used by one thread at a time.
 */
public final class LoginLimit {
  /** Different unknown tokens of one client in a minute. */
  public static final int MAX_FAILURES = 20;

  private static final long WINDOW_MILLIS = 60_000;

  /** Clients with failures, and tokens in use, that are remembered: a few MiB at most. */
  private static final int MAX_ENTRIES = 8_192;

  private record Failures(long since, Set<String> hashes) {}

  private record Login(String client, String accessor) {}

  private final SequencedMap<String, Failures> failures = new LinkedHashMap<>();
  private final LinkedHashSet<Login> successes = new LinkedHashSet<>();

  /**
   * Records the use of a token; returns false if the client must not learn whether it is valid.
   *
   * @param now ms
   */
  public boolean allows(String client, String secret, Identity token, long now) {
    Login login = new Login(client, token.accessor());
    if (token.isAnonymous() || successes.contains(login)) {
      return true;
    }
    Failures before = failures.get(client);
    if (before != null && Math.abs(now - before.since()) >= WINDOW_MILLIS) {
      failures.remove(client);
    } else if (before != null && before.hashes().size() >= MAX_FAILURES) {
      return false;
    }
    if (token.isKnown()) {
      successes.add(login);
    } else {
      failures
          .computeIfAbsent(client, _ -> new Failures(now, new HashSet<>()))
          .hashes()
          .add(AclToken.hash(secret));
    }
    if (successes.size() > MAX_ENTRIES) {
      successes.removeFirst();
    }
    if (failures.size() > MAX_ENTRIES) {
      failures.pollFirstEntry();
    }
    return true;
  }
}
