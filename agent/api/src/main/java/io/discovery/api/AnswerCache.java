package io.discovery.api;

import io.discovery.acl.Permissions;
import io.discovery.api.http.HttpLimits;
import io.discovery.api.http.ResponseContent;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Encoded answers by request target; the least recently used are evicted first. A target has one
 * answer for all clients from which nothing is hidden, and one for each other set of permissions.
 * Belongs to one event loop.
 */
final class AnswerCache {
  private static final int FIRST_CAPACITY = 64;
  private static final float LOAD = 0.75f;

  /**
   * Answers with this parameter are not cached: the distances between nodes change without the
   * catalog.
   */
  private static final String NEAR = "near=";

  /** Nor are those with this parameter: they grow too old although the catalog is the same. */
  private static final String MAX_STALE = "max_stale=";

  private record Key(String target, Permissions visibility) {}

  /** Number of answers by target. */
  private final Map<String, Integer> targets = new HashMap<>();

  private final LinkedHashMap<Key, EncodedAnswer> answers =
      new LinkedHashMap<>(FIRST_CAPACITY, LOAD, true);
  private int bytes;

  /** Whether there is an answer to the target for any client. */
  boolean has(String target) {
    return targets.containsKey(target);
  }

  /**
   * The last answer to the target for a client with these permissions, whether it is still valid or
   * not.
   */
  @Nullable EncodedAnswer find(String target, Permissions permissions) {
    EncodedAnswer whole = answers.get(new Key(target, Permissions.BuiltIn.ALL));
    return whole != null && whole.isVisibleTo(permissions)
        ? whole
        : answers.get(new Key(target, permissions));
  }

  void put(String target, Permissions permissions, EncodedAnswer answer) {
    if (target.length() > HttpLimits.CACHED_QUERY
        || answer.size() > HttpLimits.CACHED_ANSWER
        || answer.content().kind() == ResponseContent.Kind.PRIVATE_JSON
        || answer.content().kind() == ResponseContent.Kind.PRIVATE_TEXT
        || hidesParameters(target)
        || target.contains(NEAR)
        || target.contains(MAX_STALE)) {
      return;
    }
    EncodedAnswer old =
        answers.put(
            new Key(
                target, answer.isVisibleTo(permissions) ? Permissions.BuiltIn.ALL : permissions),
            answer);
    if (old == null) {
      targets.merge(target, 1, Integer::sum);
    }
    bytes += answer.size() - (old == null ? 0 : old.size());
    while (answers.size() > HttpLimits.CACHED_ANSWERS || bytes > HttpLimits.CACHED_BYTES) {
      Map.Entry<Key, EncodedAnswer> eldest = answers.pollFirstEntry();
      targets.computeIfPresent(
          eldest.getKey().target(), (_, count) -> count == 1 ? null : count - 1);
      bytes -= eldest.getValue().size();
    }
  }

  /**
   * Whether percent-encoding could hide an {@code index} parameter, which must not become part of a
   * key.
   */
  private static boolean hidesParameters(String target) {
    int query = target.indexOf('?');
    return query >= 0 && target.indexOf('%', query) >= 0;
  }

  /**
   * Removes {@code index}, {@code wait} and {@code token} from a request target, so that clients
   * share answers.
   */
  static String target(String uri) {
    int query = uri.indexOf('?');
    if (query < 0
        || (uri.indexOf("index=", query) < 0
            && uri.indexOf("wait=", query) < 0
            && uri.indexOf("token=", query) < 0)) {
      return uri;
    }
    StringBuilder target = new StringBuilder(uri.length()).append(uri, 0, query);
    char before = '?';
    int from = query + 1;
    while (from < uri.length()) {
      int end = uri.indexOf('&', from);
      end = end < 0 ? uri.length() : end;
      if (!uri.startsWith("index=", from)
          && !uri.startsWith("wait=", from)
          && !uri.startsWith("token=", from)) {
        target.append(before).append(uri, from, end);
        before = '&';
      }
      from = end + 1;
    }
    return target.toString();
  }
}
