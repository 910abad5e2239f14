package io.discovery.acl;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.QueryCommands;
import io.discovery.catalog.Samples;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.queries.PreparedQuery;
import io.discovery.catalog.queries.QuerySelection;
import io.discovery.catalog.queries.QueryTemplate;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.sessions.Session;
import io.discovery.catalog.values.FeatureLevel;
import java.util.List;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;

/** A node with a service, checks, a session, a key and a query. */
final class SampleState {
  static final Node NODE = Node.ofAgent("n", "", "192.0.2.1");
  static final Node MOVED = Node.ofAgent("n", "", "192.0.2.2");
  static final Service WEB = Service.of("web1", "web", 80);
  static final Command PUT = new Command.KvPut("k", new byte[0], 0, OptionalLong.empty());
  static final Snapshot STATE =
      after(
          Apply.configured(Snapshot.EMPTY, 1, FeatureLevel.SUPPORTED),
          new Command.Register(
              NODE, false, List.of(WEB), List.of(check("http", "web1"), check("disk", ""))),
          new Command.SessionCreate(session("s")),
          PUT,
          new QueryCommands.Create(query("q", "old")));

  private SampleState() {}

  static Snapshot after(Snapshot before, Command... commands) {
    Snapshot state = before;
    for (Command each : commands) {
      ApplyResult applied = Apply.apply(state, state.index() + 1, 0, each);
      assertInstanceOf(Command.Result.Done.class, applied.result(), each::toString);
      state = applied.next();
    }
    return state;
  }

  static Check check(String id, String serviceId) {
    return new Check(id, id, CheckStatus.PASSING, "", "", serviceId, "", List.of(), "", 0);
  }

  static Session session(String id) {
    return Samples.session(id, "n");
  }

  static PreparedQuery query(String id, String name) {
    QuerySelection web =
        new QuerySelection(
            "web",
            0,
            List.of(),
            false,
            false,
            List.of(),
            "",
            List.of(),
            new TreeMap<>(),
            new TreeMap<>(),
            false,
            new TreeSet<>());
    return new PreparedQuery(id, name, "s", "", QueryTemplate.NONE, web, "", 0, "");
  }

  static Command register(Service service) {
    return new Command.Register(NODE, false, List.of(service), List.of());
  }

  static Command register(Check check) {
    return new Command.Register(NODE, false, List.of(), List.of(check));
  }
}
