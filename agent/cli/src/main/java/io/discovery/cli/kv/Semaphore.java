package io.discovery.cli.kv;

import io.discovery.command.ApiClient;
import io.discovery.command.ApiException;
import io.discovery.command.JsonValues;
import io.discovery.command.Response;
import io.discovery.document.DocumentException;
import io.discovery.document.JsonDocument;
import io.discovery.document.Value;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A lock with several holders. Each candidate has a key of its own below the prefix, which is
 * deleted with its session. The holders are listed in the key of the lock, which is only changed by
 * compare-and-set.
 */
final class Semaphore extends Lock {
  private static final long FLAGS = 0xe0f69a2baa414de0L;

  private final String directory;
  private final int limit;

  /**
   * @param prefix without a slash at the end
   * @param limit number of holders; must be the same for all candidates
   */
  Semaphore(ApiClient client, String prefix, String name, int limit) {
    super(client, name, "delete", FLAGS);
    this.directory = "/v1/kv/" + ApiClient.encodePath(prefix);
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
  private Set<String> holders(List<Value> entries) {
    Set<String> sessions =
        entries.stream().map(each -> JsonValues.text(each, "Session")).collect(Collectors.toSet());
    Set<String> holders = new LinkedHashSet<>();
    Value holderList = holderList(entries);
    if (holderList != null) {
      String storedLimit = JsonValues.text(holderList, "Limit");
      if (!storedLimit.equals(Integer.toString(limit))) {
        throw new ApiException(
            "semaphore limit conflict (lock: "
                + storedLimit
                + ", local: "
                + limit
                + "); use the same -n for all commands");
      }
      holders.addAll(JsonValues.members(JsonValues.member(holderList, "Holders")).keySet());
      holders.retainAll(sessions);
    }
    return holders;
  }

  private static @Nullable Value entry(List<Value> entries) {
    return entries.stream()
        .filter(each -> JsonValues.text(each, "Key").endsWith(KEY))
        .findFirst()
        .orElse(null);
  }

  private static @Nullable Value holderList(List<Value> entries) {
    Value entry = entry(entries);
    if (entry == null) {
      return null;
    }
    try {
      return JsonDocument.read(
          JsonValues.text(entry, "Key"),
          Base64.getDecoder().decode(JsonValues.text(entry, "Value")));
    } catch (DocumentException e) {
      throw new ApiException("lock decoding failed: " + e.getMessage());
    }
  }

  @Override
  boolean isFree(List<Value> entries) {
    return holders(entries).size() < limit;
  }

  @Override
  boolean isHeld(List<Value> entries) {
    return holders(entries).contains(session);
  }

  @Override
  boolean acquire(List<Value> entries) {
    Set<String> holders = holders(entries);
    holders.add(session);
    return write(holders, entries);
  }

  /** Returns false if another process has changed the list in the meantime. */
  private boolean write(Set<String> holders, List<Value> before) {
    String holderList =
        JsonValues.text(
            out -> {
              out.writeStartObject();
              out.writeNumberField("Limit", limit);
              out.writeObjectFieldStart("Holders");
              for (String holder : holders) {
                out.writeBooleanField(holder, true);
              }
              out.writeEndObject();
              out.writeEndObject();
            });
    return client
        .put(directory + KEY + "?" + flags() + "&cas=" + index(before), holderList)
        .isTrue();
  }

  private static String index(List<Value> entries) {
    Value entry = entry(entries);
    return entry == null ? "0" : JsonValues.text(entry, "ModifyIndex");
  }

  @Override
  void release() {
    boolean done = false;
    while (!done) {
      Response answer = client.send("GET", directory + "/?recurse=");
      List<Value> now = answer.status() == 200 ? JsonValues.items(answer.json()) : List.of();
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
