package io.discovery.cli.kv;

import io.discovery.api.http.PercentEncoding;
import io.discovery.api.json.Json;
import io.discovery.api.model.KvJson.KeyJson;
import io.discovery.command.ApiClient;
import io.discovery.command.ApiException;
import io.discovery.command.Response;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A lock with several holders. Each candidate has a key of its own below the prefix, which is
 * deleted with its session. The holders are listed in the key of the lock, which is only changed by
 * compare-and-set.
 */
final class Semaphore extends Lock {
  private static final long FLAGS = 0xe0f69a2baa414de0L;

  /** The value of the key of the lock. */
  private record HolderList(int limit, Map<String, Boolean> holders) {}

  private final String directory;
  private final int limit;

  /**
   * @param prefix without a slash at the end
   * @param limit number of holders; must be the same for all candidates
   */
  Semaphore(ApiClient client, String prefix, String name, int limit) {
    super(client, name, "delete", FLAGS);
    this.directory = "/v1/kv/" + PercentEncoding.encodePath(prefix);
    this.limit = limit;
    client.put(contenderKey() + "?" + flags() + "&acquire=" + session);
  }

  private String contenderKey() {
    return directory + "/" + session;
  }

  @Override
  String holdersQuery() {
    return directory + "/?recurse=&consistent=&";
  }

  /** Returns the holders whose sessions still exist. */
  private Set<String> holders(List<KeyJson> entries) {
    KeyJson entry = entry(entries);
    if (entry == null) {
      return new LinkedHashSet<>();
    }
    HolderList stored;
    try {
      stored = Json.read(entry.value(), HolderList.class);
    } catch (IllegalArgumentException e) {
      throw new ApiException("lock decoding failed: " + e.getMessage());
    }
    if (stored.limit() != limit) {
      throw new ApiException(
          "semaphore limit conflict (lock: %s, local: %s); use the same -n for all commands that share this lock"
              .formatted(stored.limit(), limit));
    }
    Set<String> holders = new LinkedHashSet<>(stored.holders().keySet());
    holders.retainAll(entries.stream().map(KeyJson::session).toList());
    return holders;
  }

  private static @Nullable KeyJson entry(List<KeyJson> entries) {
    return entries.stream().filter(each -> each.key().endsWith(KEY)).findFirst().orElse(null);
  }

  @Override
  boolean isFree(List<KeyJson> entries) {
    return holders(entries).size() < limit;
  }

  @Override
  boolean isHeld(List<KeyJson> entries) {
    return holders(entries).contains(session);
  }

  @Override
  boolean acquire(List<KeyJson> entries) {
    Set<String> holders = holders(entries);
    holders.add(session);
    return write(holders, entries);
  }

  /** Returns false if another process has changed the list in the meantime. */
  private boolean write(Set<String> holders, List<KeyJson> before) {
    Map<String, Boolean> listed = new LinkedHashMap<>();
    holders.forEach(each -> listed.put(each, true));
    byte[] holderList = Json.write(new HolderList(limit, listed));
    return client
        .put(directory + KEY + "?" + flags() + "&cas=" + index(before), holderList)
        .isTrue();
  }

  private static long index(List<KeyJson> entries) {
    KeyJson entry = entry(entries);
    return entry == null ? 0 : entry.modifyIndex();
  }

  @Override
  void release() {
    boolean done = false;
    while (!done) {
      Response answer = client.send("GET", directory + "/?recurse=");
      List<KeyJson> now = answer.status() == 200 ? answer.list(KeyJson.class) : List.of();
      Set<String> holders = holders(now);
      boolean held = holders.remove(session);
      if (entry(now) == null || (!held && !holders.isEmpty())) {
        done = true;
      } else if (holders.isEmpty()) {
        String path = directory + KEY + "?cas=" + index(now);
        done = client.send("DELETE", path).isTrue();
      } else {
        done = write(holders, now);
      }
    }
    client.send("DELETE", contenderKey());
  }
}
