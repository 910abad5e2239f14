package io.discovery.cli.kv;

import io.discovery.api.http.PercentEncoding;
import io.discovery.api.model.KvJson.KeyJson;
import io.discovery.command.ApiClient;
import io.discovery.command.Response;
import java.util.List;

/** A lock with one holder: the session that has acquired the key, see {@code ?acquire=}. */
final class ExclusiveLock extends Lock {
  private static final long FLAGS = 0x2ddccbc058a50c18L;

  private final String path;

  /**
   * @param prefix without a slash at the end
   */
  ExclusiveLock(ApiClient client, String prefix, String name) {
    super(client, name, "release", FLAGS);
    path = "/v1/kv/" + PercentEncoding.encodePath(prefix + KEY);
  }

  @Override
  String holdersQuery() {
    return path + "?consistent=&";
  }

  private static String holder(List<KeyJson> entries) {
    return entries.isEmpty() ? "" : entries.getFirst().session();
  }

  @Override
  boolean isFree(List<KeyJson> entries) {
    return holder(entries).isEmpty();
  }

  @Override
  boolean acquire(List<KeyJson> entries) {
    return change("&acquire=" + session);
  }

  private boolean change(String how) {
    return client.put(path + "?" + flags() + how).isTrue();
  }

  @Override
  boolean isHeld(List<KeyJson> entries) {
    return holder(entries).equals(session);
  }

  @Override
  void release() {
    boolean _ = change("&release=" + session);
    Response left = client.send("GET", path);
    if (left.status() == 200) {
      KeyJson entry = left.list(KeyJson.class).getFirst();
      if (entry.session().isEmpty()) {
        client.send("DELETE", path + "?cas=" + entry.modifyIndex());
      }
    }
  }
}
