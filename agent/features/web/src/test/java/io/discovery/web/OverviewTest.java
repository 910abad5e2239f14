package io.discovery.web;

import static io.discovery.api.Responses.assertStatus;
import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.api.RunningApi;
import io.discovery.api.json.Json;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** {@code /v1/overview}, and the times and rates that a server records. */
class OverviewTest {
  private static final Pattern ENTRY =
      Pattern.compile("(?:node\",|service\",|\\{)\"Name\":\"([^\"]*)\",\"Status\":\"(\\w+)\"");

  @AutoClose
  private final RunningApi api =
      new RunningApi(RunningApi.ACCESS, (parts, _) -> List.of(new WebFeature.Page(parts)));

  /** Registers an instance with a check; without a service, a check of the node. */
  private void set(String node, String service, String status) {
    String instance =
        service.isEmpty()
            ? ""
            : "'Service': {'Service': '%s', 'Tags': ['on-%s']},".formatted(service, node);
    register(
        "{'Node': '%s', 'Address': '192.0.2.1', %s 'Check': {'Name': 'c%s', 'ServiceID': '%3$s', 'Status': '%s'}}"
            .formatted(node, instance, service, status));
  }

  private void register(String body) {
    assertStatus(200, api.put("/v1/catalog/register", body.replace('\'', '"')));
  }

  private List<String> listed(String target) {
    return ENTRY
        .matcher(api.get("/v1/overview" + target).body().replaceAll("\"Report\":.*", ""))
        .results()
        .map(each -> each.group(1) + " " + each.group(2))
        .toList();
  }

  @Test
  void problemsAreListedWorstFirst() {
    set("a", "archive", "warning");
    set("a", "proxy", "critical");
    set("b", "proxy", "passing");
    set("a", "web", "critical");
    set("b", "db", "passing");
    assertEquals(List.of("web critical", "proxy degraded", "archive warning"), listed(""));
    assertEquals(
        List.of("web critical", "proxy degraded", "archive warning", "consul passing"),
        listed("/services?limit=4"));
    assertEquals(List.of("proxy degraded", "db passing"), listed("/services?search=ON-B"));
  }

  @Test
  void aFilterAppliesBeforeTheLimit_andMaintenanceIsNoCheck() {
    set("a", "web", "critical");
    set("b", "web", "passing");
    set("a", "db", "passing");
    register(
        "{'Node': 'b', 'Address': '192.0.2.1', 'Service': {'Service': 'Mail'}, 'Check': {'Name':"
            + " 'm', 'ServiceID': 'Mail', 'Type': 'maintenance', 'Status': 'critical'}}");
    register("{'Node': 'c', 'Address': '192.0.2.1'}");
    assertEquals(List.of("Mail maintenance"), listed("/services?only=unchecked&limit=1"));
    assertEquals(List.of("db passing"), listed("/services?only=single&search=b"));
    assertEquals(List.of("a degraded"), listed("/nodes?only=failing"));
    assertEquals(List.of("b passing"), listed("/nodes?only=unchecked"));
    assertEquals(List.of("c passing"), listed("/nodes?only=empty"));
    String body = api.get("/v1/overview/services?only=failing").body();
    assertContains(body, "{\"failing\":1,\"maintenance\":1,\"single\":3,\"unchecked\":1}");
    assertStatus(400, api.get("/v1/overview/nodes?only=single"));
  }

  @Test
  void aFailedNodeStandsForTheServicesThatOthersStillAnswer() {
    set("a", "web", "passing");
    set("b", "web", "passing");
    set("a", "db", "passing");
    set("a", "", "critical");
    assertEquals(List.of("db critical", "a critical"), listed(""));
    assertEquals(List.of("web degraded"), listed("/services?search=web"));
    assertEquals(List.of("a critical", "b passing"), listed("/nodes?search=192.0.2"));
  }

  @Test
  void aFailureDuringMaintenanceIsNoFailure() {
    set("a", "web", "critical");
    register(
        "{'Node': 'a', 'Address': '192.0.2.1', 'Check': {'Name': 'm', 'Type': 'maintenance',"
            + " 'Status': 'critical'}}");
    assertEquals(List.of("web maintenance", "a maintenance"), listed(""));
  }

  @Test
  void theNumberOfProblemsIsLimited() {
    for (int i = 0; i < OverviewJson.MAX_PROBLEMS + 2; i++) {
      set("a", "s" + i, "critical");
    }
    assertEquals(OverviewJson.MAX_PROBLEMS, listed("").size());
    assertTrue(api.get("/v1/overview").body().contains("\"Omitted\":2,"));
  }

  @Test
  void aBlockingQueryEndsWhenACheckFails() throws Exception {
    set("a", "web", "passing");
    String index = api.get("/v1/overview").headers().firstValue("X-Consul-Index").orElseThrow();
    CompletableFuture<HttpResponse<String>> waiting =
        api.sendAsync("GET", "/v1/overview?index=" + index, "");
    assertTrue(api.catalog.watched.tryAcquire(50, TimeUnit.SECONDS));
    set("a", "web", "critical");
    assertTrue(waiting.get(50, TimeUnit.SECONDS).body().contains("\"SinceExact\":true"));
  }

  @Test
  void aSecondFailingCheckOfAnInstanceDoesNotShortenTheOutage() {
    set("a", "web", "critical");
    assertTrue(api.get("/v1/overview").body().contains("\"SinceExact\":false"));
    register(
        "{'Node': 'a', 'Address': '192.0.2.1', 'Check': {'Name': 'later', 'ServiceID': 'web',"
            + " 'Status': 'critical'}}");
    assertTrue(api.get("/v1/overview").body().contains("\"SinceExact\":false"));
  }

  @Test
  void aStatusHasTheTimeAtWhichItWasFirstSeen() {
    AtomicLong now = new AtomicLong(1000);
    HistoryRecorder recorder =
        new HistoryRecorder(api.catalog, now::getAndIncrement, () -> 0, () -> 0);
    set("A", "web", "warning");
    assertEquals(new HealthTimeline.Since(1000, false), recorder.timeline().since("A", "cweb"));
    now.set(2000);
    set("A", "web", "critical");
    assertEquals(new HealthTimeline.Since(2000, true), recorder.timeline().since("A", "cweb"));
    set("A", "db", "passing");
    assertEquals(new HealthTimeline.Since(2000, true), recorder.timeline().since("A", "cweb"));
    set("A", "web", "passing");
    assertNull(recorder.timeline().since("A", "cweb"));
    assertEquals(2, recorder.timeline().changes());
  }

  @Test
  void activityIsCountedByIntervalAndOldIntervalsAreDropped() {
    AtomicLong reads = new AtomicLong(100);
    HistoryRecorder recorder =
        new HistoryRecorder(api.catalog, () -> 0, reads::get, () -> 2 * reads.get());
    set("a", "web", "passing");
    recorder.sample();
    set("a", "web", "critical");
    reads.addAndGet(7);
    recorder.sample();
    String counted = "\"Writes\":1,\"HTTPReads\":7,\"DNSAnswers\":14,\"HealthChanges\":1}";
    assertTrue(activity(recorder).contains(counted), activity(recorder));
    for (int i = 0; i < HistoryRecorder.MAX_INTERVALS; i++) {
      recorder.sample();
    }
    assertEquals(
        HistoryRecorder.MAX_INTERVALS,
        Pattern.compile("\"Writes\":0").matcher(activity(recorder)).results().count());
    assertEquals(-1, activity(recorder).indexOf(counted));
  }

  private static String activity(HistoryRecorder recorder) {
    return new String(Json.write(recorder.activity()), StandardCharsets.UTF_8);
  }
}
