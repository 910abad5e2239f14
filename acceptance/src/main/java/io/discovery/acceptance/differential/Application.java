package io.discovery.acceptance.differential;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Http;
import io.discovery.acceptance.Json;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/**
 * A program that uses its machine's agent during one operation. It holds a lock, reports a TTL
 * check, writes keys and waits in a blocking query, and records all that is not as in a quiet
 * cluster.
 */
final class Application implements AutoCloseable {
  private static final Duration PAUSE = Duration.ofMillis(500);

  /** A handover takes milliseconds, so only requests without a pause meet it. */
  private static final Duration BURST = Duration.ofMillis(700);

  /** What has not arrived after this time in a healthy cluster is lost. */
  private static final Duration ARRIVAL = Duration.ofSeconds(30);

  /**
   * Something that the clients of an agent have noticed.
   *
   * @param place {@code own agent} if that is the target of the operation, or {@code other agent}
   * @param part such as {@code write status} or {@code session}
   */
  record Symptom(String place, String part, String value) {}

  private final Http http;
  private final String node;
  private final String name;
  private final String place;
  private final boolean agentStops;
  private final Map<Symptom, String> symptoms;
  private final String session;
  private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
  private final Thread worker;
  private final Thread watcher;
  private volatile String watched = "";
  private volatile long burstEnd = System.nanoTime();
  private volatile boolean over;

  /**
   * @param symptoms receives each symptom with an example
   */
  Application(
      Agent agent, String node, boolean atTarget, Operation during, Map<Symptom, String> symptoms)
      throws IOException {
    this.http = new Http(agent.httpPort(), Eventually.TIMEOUT);
    this.node = node;
    this.name = "job-" + node;
    this.place = atTarget ? "own agent" : "other agent";
    this.agentStops = atTarget && during.stopsAgent();
    this.symptoms = symptoms;
    String service =
        "{\"Name\": \"%s\", \"Check\": {\"TTL\": \"10m\", \"Status\": \"passing\"}}"
            .formatted(name);
    http.put("/v1/agent/service/register", service).requireSuccess();
    String options = "{\"TTL\": \"5m\", \"LockDelay\": \"0s\"}";
    session = http.put("/v1/session/create", options).requireSuccess().json().get("ID").text();
    http.put("/v1/kv/run/" + session + "?acquire=" + session, "").requireSuccess();
    Eventually.awaitTrue(name + " is in the catalog", this::isRegistered);
    worker = Thread.ofVirtual().start(this::work);
    watcher = Thread.ofVirtual().start(this::watch);
  }

  private void work() {
    for (int i = 0; !over; i++) {
      String key = "run/" + node + "/" + i;
      send("PUT", "/v1/kv/" + key).ifPresent(_ -> acknowledged.add(key));
      if (System.nanoTime() - burstEnd > 0 || i % 4 == 0) {
        send("PUT", "/v1/session/renew/" + session);
        send("PUT", "/v1/agent/check/pass/service:" + name);
        send("GET", "/v1/health/service/web-" + node + "?passing&index=999999999&wait=1ms")
            .filter(reply -> reply.json().elements().isEmpty())
            .ifPresent(_ -> note("service", "absent", "web-" + node));
      }
      LockSupport.parkNanos(System.nanoTime() - burstEnd > 0 ? PAUSE.toNanos() : 0);
    }
  }

  private void watch() {
    long index = 0;
    while (!over) {
      Optional<Http.Reply> reply = send("GET", "/v1/kv/watched?raw&wait=100s&index=" + index);
      if (reply.isEmpty()) {
        LockSupport.parkNanos(PAUSE.toNanos());
      } else {
        index = reply.get().index();
        watched = reply.get().body();
      }
    }
  }

  /** Returns the answer if it is a success. */
  Optional<Http.Reply> send(String method, String path) {
    String part = method.equals("GET") ? "read status" : "write status";
    try {
      Http.Reply reply = http.send(method, path, "");
      if (reply.status() == 200) {
        return Optional.of(reply);
      }
      if (reply.status() == 404 && path.endsWith(session)) {
        note("session", "lost", session);
      } else {
        note(part, "" + reply.status(), method + " " + path + ": " + reply.body().strip());
      }
    } catch (IOException e) {
      noteNoAnswer(part, method + " " + path + ": " + e);
    }
    return Optional.empty();
  }

  void noteNoAnswer(String part, String example) {
    if (!agentStops && !over) {
      note(part, "none", example);
    }
  }

  void note(String part, String value, String example) {
    symptoms.putIfAbsent(new Symptom(place, part, value), example);
  }

  /** Sends requests without a pause for a moment. */
  void burst() {
    burstEnd = System.nanoTime() + BURST.toNanos();
    LockSupport.unpark(worker);
  }

  /** Waits for a write that was sent after this call. */
  void awaitWrite() {
    int before = acknowledged.size();
    burst();
    Eventually.awaitTrue(node + " writes", () -> acknowledged.size() > before + 1);
  }

  /** Notes what is lost. An agent that has stopped may have missed all events but the last one. */
  void verify(String watchedValue, List<String> events) throws IOException {
    arrives("wake-up", () -> watched.equals(watchedValue));
    arrives("registration", this::isRegistered);
    List<String> due = agentStops ? List.of(events.getLast()) : events;
    awaitEvents(due);
    List<String> listed = values("/v1/event/list", "ID");
    if (Set.copyOf(listed).size() < listed.size()) {
      note("event", "repeated", listed.toString());
    }
    List<String> written = List.copyOf(acknowledged);
    if (!Set.copyOf(values("/v1/kv/run/?recurse&consistent", "Key")).containsAll(written)) {
      note("write", "lost", "below run/" + node);
    }
    if (!values("/v1/session/list?consistent", "ID").contains(session)) {
      note("session", "lost", session);
    }
    if (!values("/v1/kv/run/" + session + "?consistent", "Session").contains(session)) {
      note("lock", "lost", session);
    }
    close();
    http.put("/v1/session/destroy/" + session, "").requireSuccess();
  }

  void awaitEvents(List<String> ids) {
    arrives("event", () -> values("/v1/event/list", "ID").containsAll(ids));
  }

  private void arrives(String part, Eventually.Probe<Boolean> probe) {
    try {
      Eventually.await(part + " at " + node, ARRIVAL, probe, arrived -> arrived);
    } catch (AssertionError e) {
      note(part, "lost", e.toString());
    }
  }

  private boolean isRegistered() throws IOException {
    return !values("/v1/health/service/" + name + "?passing", "Node").isEmpty();
  }

  private List<String> values(String path, String member) {
    Json answer = Eventually.await(path, () -> http.json(path), _ -> true);
    return answer.elements().stream().map(each -> each.get(member).text()).toList();
  }

  @Override
  public void close() {
    over = true;
    watcher.interrupt();
    LockSupport.unpark(worker);
    Eventually.awaitTrue(name + " ends", () -> worker.join(PAUSE) && watcher.join(PAUSE));
  }
}
