package io.discovery.snapshots;

import io.discovery.api.http.PercentEncoding;
import io.discovery.command.ApiClient;
import io.discovery.command.ApiException;

/**
 * Sends each step of a restore as a request of its own, because a request to another datacenter
 * cannot carry a whole archive. Any server there can take any step.
 */
record RemoteRestoreTarget(ApiClient client) implements RestoreTarget {
  private static final String PATH = "/v1/snapshot?restore={}&step=";

  @Override
  public void begin(String id) {
    client.put(PercentEncoding.target(PATH + "begin", id));
  }

  @Override
  public void part(String id, long number, byte[] content) {
    client.put(PercentEncoding.target(PATH + "part&part=" + number, id), content);
  }

  @Override
  public long end(String id, long parts, String digest, String from) {
    String path = PATH + "end&part=" + parts + "&digest={}&cluster={}";
    return client.put(PercentEncoding.target(path, id, digest, from)).index();
  }

  @Override
  public void cancel(String id) {
    try {
      client.put(PercentEncoding.target(PATH + "cancel", id));
    } catch (ApiException e) {
      // The caller reports the failure that has led here.
    }
  }
}
