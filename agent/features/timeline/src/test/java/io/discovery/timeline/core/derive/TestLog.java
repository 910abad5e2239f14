package io.discovery.timeline.core.derive;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.catalog.AppliedEntry;
import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.History;
import io.discovery.catalog.Origin;
import io.discovery.catalog.Samples;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.registry.Weights;
import io.discovery.fleet.part.FleetPart;
import io.discovery.git.part.GitPart;
import io.discovery.localstate.intervention.Intervention;
import io.discovery.notify.part.AlertPart;
import io.discovery.rolling.part.RollingPart;
import io.discovery.timeline.core.Event;
import io.discovery.timeline.core.Event.Cause;
import io.discovery.timeline.core.EventCodec;
import io.discovery.timeline.core.EventDecoder;
import io.discovery.timeline.core.Selection;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** Applies commands to a real catalog, and derives their events. */
public final class TestLog {
  static final Origin ROOT = new Origin("local user root on n1", "");
  static final long NOW = 1_800_000_000_000L;

  private final Derivation derivation;
  private final boolean onlyPassing;
  Snapshot state =
      new History(new AlertPart(), new FleetPart(), new GitPart(), new RollingPart()).now();
  Origin origin = ROOT;

  public TestLog(boolean onlyPassing) {
    this.onlyPassing = onlyPassing;
    derivation = new Derivation(onlyPassing);
  }

  /** Applies a command, but derives nothing. */
  public AppliedEntry entry(Command command, long wallMillis) {
    ApplyResult applied = Apply.apply(state, state.index() + 1, state.index() + 1, command);
    AppliedEntry entry = new AppliedEntry(state, command, origin, wallMillis, applied);
    state = applied.next();
    return entry;
  }

  List<Event> apply(Command command) {
    AppliedEntry entry = entry(command, NOW);
    List<Event> events = derivation.of(entry);
    assertEquals(new Derivation(onlyPassing).of(entry), events, "a restarted server agrees");
    for (Event each : events) {
      byte[] bytes = EventCodec.encode(each);
      List<Event> decoded = new ArrayList<>();
      assertDoesNotThrow(() ->
          new EventDecoder(bytes, Selection.EVERYTHING, 0, decoded::add).pass(0, bytes.length));
      assertEquals(List.of(each), decoded);
    }
    return events;
  }

  /** Expects these events, each as kind, node, services, subject, cause and text. */
  List<Event> expect(Command command, String... lines) {
    List<Event> events = apply(command);
    assertEquals(List.of(lines), events.stream().map(TestLog::line).toList());
    return events;
  }

  private static String line(Event of) {
    String cause = of.cause() == Cause.NONE ? "" : of.cause().name();
    return String.join(
            " ",
            of.kind().label(),
            of.node(),
            String.join(",", of.services()),
            of.subject(),
            cause,
            of.text())
        .replaceAll(" +", " ")
        .strip();
  }

  public static Command put(String key, String value) {
    return new Command.KvPut(key, value.getBytes(StandardCharsets.UTF_8), 0, OptionalLong.empty());
  }

  static Command register(String node, Service service, Check... checks) {
    return new Command.Register(
        Node.ofAgent(node, node, "127.0.0.1"), true, List.of(service), List.of(checks));
  }

  static Service service(String id, String name, int weight, int threshold) {
    return Samples.protectedAt(threshold, Service.of(id, name, 80))
        .withWeights(new Weights(weight, weight));
  }

  static Check check(String id, String serviceId, CheckStatus status, String output) {
    return new Check(id, id, status, "", output, serviceId, "", List.of(), "tcp", 0);
  }

  static Check intervention(Intervention.Kind kind, String serviceId, String author) {
    return new Intervention(
            new Intervention.Key(kind, serviceId), 0, "kernel", author, 0, Intervention.NO_EXPIRY)
        .check(null);
  }
}
