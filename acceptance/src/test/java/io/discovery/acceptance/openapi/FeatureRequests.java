package io.discovery.acceptance.openapi;

import io.discovery.acceptance.git.Repository;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Requests for the routes of the features, after {@link CoreRequests}. */
record FeatureRequests(CheckedClient api, Path home) {
  void run() throws IOException {
    queries();
    git();
    externalServicesAndNotifications();
    templatesAndInventories();
    expected();
    rolling();
    web();
    snapshots();
  }

  private void queries() throws IOException {
    String query =
        "query/"
            + CoreRequests.id(
                api.send("POST", "query", "{'Name': 'site', 'Service': {'Service': 'web'}}"));
    api.get(query);
    api.put(
        query,
        """
        {'Name': 'site', 'Template': {'Type': 'name_prefix_match'}, 'DNS': {'TTL': '5s'},
         'Service': {'Service': 'web', 'Tags': ['blue'],
                     'Failover': {'Targets': [{'Peer': '', 'Datacenter': 'paris'}]}}}
        """);
    api.get("query", "query/site/execute?limit=1&near=_agent", "query/site/explain");
    String source = "{\"Sources\": {\"near\": {\"Kind\": \"query\", \"Name\": \"site\"}}}";
    api.get("template/data?request=" + URLEncoder.encode(source, StandardCharsets.UTF_8));
    api.delete(query);
    api.expect(404, "GET", query, "");
  }

  private void git() throws IOException {
    Repository repository = new Repository(home);
    String _ = repository.push("echo 1 > size");
    api.agent()
        .drop(
            "git.yaml",
            "git_sync: [{name: shop, source: 'file://%s', webhook_secret: secret-of-the-webhook}]"
                .formatted(repository.bare()));
    api.await("PUT", "git/sync/shop", "\"Keys\":1");
    String deletion = repository.push("rm size");
    api.expect(409, "PUT", "git/sync/shop", "");
    api.get("git/status", "git/diff/shop");
    api.put("git/accept/shop?commit=" + deletion);
    api.get("git/history/shop%2Fsize?limit=5");
    api.put("git/reset/shop");
    api.expect(202, "PUT", "git/sync/shop?async", "");
    api.with("X-Gitlab-Token", "secret-of-the-webhook")
        .expect(202, "POST", "git/webhook/shop", "{}");
    api.agent().remove("git.yaml");
    api.await("DELETE", "git/source/shop", "true");
  }

  private void externalServicesAndNotifications() throws IOException {
    api.agent()
        .drop(
            "external.yaml",
            """
            external_services:
              - {name: billing, node: appliance, address: 127.0.0.1, port: %1$d,
                 checks: [{tcp: '127.0.0.1:%1$d', interval: 1s}]}
            notify: {hold: 1s, contacts: [pager], channels: {pager: {args: [/bin/false]}}}
            """
                .formatted(api.agent().httpPort()));
    api.await("external/services", "billing");
    api.get("agent/external");
    api.expect(403, "GET", "external/runner/nodea", "");
    api.put("agent/check/fail/alive");
    api.await("PUT", "notify/ack/web?reason=known", "true");
    api.await("notify/status?name=web", "\"Contact\":");
    api.expect(200, "DELETE", "notify/ack/web", "");
    api.put("notify/silence/service/web?reason=work&for=1h");
    api.put("notify/silence/node/nodea?reason=work");
    api.get("notify/status");
    api.expect(200, "DELETE", "notify/silence/service/web", "");
    api.expect(200, "DELETE", "notify/silence/node/nodea", "");
    api.put("notify/test?contact=pager");
    api.await("overview", "alive");
    api.put("agent/check/pass/alive");
    api.await("health/service/web?passing", "alive");
  }

  private void templatesAndInventories() throws IOException {
    api.agent()
        .drop(
            "pool.yaml",
            "templates: [{path: '%s/pool', format: nginx_upstream, service: web}]".formatted(home));
    api.await("agent/templates", "pool");
    api.get("template/in-use?of=nodea&id=web");
    api.get("agent/templates/pools?of=nodea&id=web", "reservations?service=web&pp-role=web");
    api.await("timeline?service=web", "instance");
    api.get("timeline/availability/web", "timeline/last-change?node=nodea&id=web");
    String sources =
        """
        {"Sources": {"pool": {"Kind": "service", "Name": "web"},
                     "color": {"Kind": "key", "Name": "app/color"}}}
        """;
    api.get("template/data?request=" + URLEncoder.encode(sources, StandardCharsets.UTF_8));
    api.await("fleet/puppet", "\"LastRun\"");
    api.get("health/service/web");
    api.await("fleet/consumers/web", "\"Via\"");
    api.get("fleet/lookups/nodea");
    api.get("sd/prometheus?service=web&tag=blue", "sd/instances");
  }

  private void expected() throws IOException {
    api.put(
        "catalog/register",
        "{'Node': 'gone', 'Address': '192.0.2.9', 'Service': {'Service': 'old'}}");
    api.put("kv/discovery%2Fexpected%2Fgone", "old");
    api.put("catalog/deregister", "{'Node': 'gone'}");
    api.await("expected/absent?service=old", "gone");
    api.get("health/service/old?include-absent");
    api.put("expected/retire/gone?author=test");
  }

  private void rolling() throws IOException {
    api.put("rolling/pause?service=web&reason=test");
    String turn = CoreRequests.id(api.put("agent/rolling/begin?service=web&grace=0s&timeout=5m"));
    api.await("rolling/node/nodea?explain", turn);
    api.get("agent/rolling", "rolling/status");
    api.put("rolling/resume?service=web");
    api.await("PUT", "agent/rolling/turn/" + turn + "?step=await&wait=1s", "ready");
    api.put("rolling/release/nodea?reason=test");
    api.get("rolling/node/nodea");
    api.put("rolling/permit/nodea?turn=none&early");
    api.delete("rolling/permit/nodea");
    api.await("agent/rolling", "[]");
    api.put("rolling/allow?service=web&for=1m");
    api.put("rolling/accept?service=web");
    String times = "&grace=0s&timeout=5m&run-age=1s&catalog-age=1s";
    String change = CoreRequests.id(api.put("agent/rolling/change?service=web" + times));
    api.await("PUT", "agent/rolling/turn/" + change + "?step=await&wait=1s", "ready");
    api.get("rolling/status");
    api.get("rolling/node/nodea?targets", "agent/rolling/connect?of=nodea&id=web");
    api.put("agent/rolling/turn/" + change + "?step=start");
    api.put(
        "agent/rolling/turn/" + change + "?step=report",
        """
        {"Outcome": "postponed", "Result":
          {"Services": ["web"], "Stopped": [], "Resources": [], "Digest": "", "Failure": "", "Held": true}}
        """);
    api.put("agent/rolling/withdraw?service=web");
    api.put("rolling/resume?service=web");
  }

  private void web() throws IOException {
    api.get("/ui/index.html", "/ui/app.js", "agent/caller?key=app", "operator/activity");
    api.get(
        "overview/services?search=web&limit=5", "overview/nodes", "overview/instances?service=web");
    api.put("operator/maintenance/appliance?enable=true&reason=test");
    api.put("operator/weight/nodea?service=web&enable=true&weight=5");
    api.await("audit/key/app%2Fcolor", "nodea");
  }

  private void snapshots() throws IOException {
    api.get("timeline/stored");
    api.expect(200, "PUT", "snapshot", api.send("GET", "snapshot", "").body());
    String list = api.await("snapshot/list", "Verified").body();
    api.await(
        "PUT",
        "snapshot/restore/" + Description.JSON.readTree(list).at("/0/Snapshots/0/Name").asString(),
        "");
  }
}
