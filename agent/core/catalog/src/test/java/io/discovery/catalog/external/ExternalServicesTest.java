package io.discovery.catalog.external;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.Apply;
import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.CommandCodec;
import io.discovery.catalog.ExternalCommands;
import io.discovery.catalog.ExternalCommands.Assignment;
import io.discovery.catalog.ExternalCommands.Finding;
import io.discovery.catalog.FeatureLevel;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.SnapshotCodec;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Service;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ExternalServicesTest {
  private static final List<String> SERVERS = List.of("s1", "s2", "s3");
  private static final String KEY = ExternalService.key("db1", "db");

  private Snapshot state = Apply.configured(Snapshot.EMPTY, 1, FeatureLevel.EXTERNAL);

  @BeforeEach
  void registerServers() {
    SERVERS.forEach(each -> apply(agent(each)));
  }

  private static Command agent(String node) {
    Check alive =
        new Check(Check.SERF_HEALTH, "", CheckStatus.PASSING, "", "", "", "", List.of(), "", 0);
    return new Command.Register(
        Node.ofAgent(node, "", "192.0.2.1"), false, List.of(), List.of(alive));
  }

  /** Applies the command as the log has it, and checks that a snapshot keeps the result. */
  private Command.Result apply(Command command) {
    Command logged = CommandCodec.decode(CommandCodec.encode(0, command)).command();
    assertEquals(command, logged);
    ApplyResult applied = Apply.apply(state, state.index() + 1, 1000, logged);
    state = applied.next();
    SnapshotCodec.Reader reader = new SnapshotCodec.Reader();
    SnapshotCodec.records(state).forEachRemaining(reader::accept);
    assertEquals(state.external(), reader.finish().external());
    return applied.result();
  }

  private static ExternalService service(String node, int port) {
    Check check =
        new Check("c", "c", CheckStatus.CRITICAL, "", "", "db", "", List.of(), "tcp", port);
    return new ExternalService(
        node,
        "192.0.2.9",
        Service.of("db", "db", port),
        List.of(check),
        List.of(),
        false,
        "{}",
        "" + port,
        "db.json");
  }

  private void declare(String server, ExternalService... own) {
    ExternalCommands.Declare command =
        state.external().difference(server, List.of(own), _ -> false);
    if (!command.isEmpty()) {
      apply(command);
    }
  }

  private List<Integer> ports() {
    return state.registry().instances("db").stream()
        .map(it -> it.service().value().port())
        .toList();
  }

  private CheckStatus status() {
    return state.registry().instances("db").getFirst().status();
  }

  private Command.Result report(String runner, CheckStatus status) {
    return apply(
        new ExternalCommands.Report(
            runner,
            state.external().runner(runner).version(),
            List.of(new Finding(KEY, "c", status, "text"))));
  }

  private void assign(String runner, String confirmer) {
    apply(new ExternalCommands.Assign(List.of(new Assignment(KEY, runner, confirmer))));
  }

  @Test
  void theNewestDeclarationCountsAndTheLastWithdrawalRemovesServiceAndNode() {
    declare("s1", service("db1", 1));
    declare("s2", service("db1", 1));
    declare("s1", service("db1", 2));
    declare("s2", service("db1", 1));
    assertEquals(List.of(2), ports());

    declare("s1");
    declare("s2", service("db1", 1));
    assertEquals(List.of(1), ports());

    assertTrue(state.external().difference("s2", List.of(), "db.json"::equals).isEmpty());
    declare("s2");
    assertTrue(state.registry().node("db1").isEmpty());
  }

  @Test
  void aChangedDeclarationKeepsTheStatusAndAClientCannotChangeIt() {
    declare("s1", service("db1", 1));
    assign("s1", "");
    report("s1", CheckStatus.PASSING);
    declare("s1", service("db1", 2));

    for (Command each :
        List.of(
            new Command.DeregisterNode("DB1"),
            new Command.DeregisterService("db1", "db"),
            new Command.DeregisterCheck("db1", "c"),
            new Command.Register(
                Node.ofAgent("db1", "", "192.0.2.1"),
                true,
                List.of(),
                service("db1", 1).checks()))) {
      assertInstanceOf(Command.Result.Refused.class, apply(each));
    }
    assertEquals(CheckStatus.PASSING, status());
  }

  @Test
  void aFailureCountsOnlyWhileBothMachinesFindIt() {
    declare("s1", service("db1", 1));
    assign("s1", "s2");
    report("s1", CheckStatus.PASSING);
    report("s2", CheckStatus.CRITICAL);
    report("s1", CheckStatus.CRITICAL);
    assertInstanceOf(Command.Result.Conflict.class, report("s3", CheckStatus.CRITICAL));
    assertEquals(CheckStatus.PASSING, status());

    report("s2", CheckStatus.CRITICAL);
    assertEquals(CheckStatus.CRITICAL, status());

    // The new runner reports nothing, because it finds what the catalog has.
    assign("s3", "s2");
    report("s2", CheckStatus.PASSING);
    assertEquals(CheckStatus.PASSING, status());
  }
}
