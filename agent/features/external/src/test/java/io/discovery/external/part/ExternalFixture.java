package io.discovery.external.part;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.History;
import io.discovery.catalog.Samples;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.FeatureLevel;
import io.discovery.external.part.ExternalCommands.Finding;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;

/** Base of tests of external services, with three servers that declare them. */
public abstract class ExternalFixture {
  protected static final List<String> SERVERS = List.of("s1", "s2", "s3");
  protected static final String KEY = ExternalService.key("db1", "db");

  protected Snapshot state = History.beginning(FeatureLevel.EXTERNAL, new ExternalPart());

  @BeforeEach
  protected void registerServers() {
    SERVERS.forEach(each -> apply(agent(each)));
  }

  protected static Command agent(String node) {
    return new Command.Register(
        Node.ofAgent(node, "", "192.0.2.1"), false, List.of(), List.of(Samples.alive()));
  }

  /** Applies the command as the log has it, and checks that a snapshot keeps the result. */
  protected Command.Result apply(Command command) {
    Command logged = History.readBack(command, new ExternalPart());
    assertEquals(command, logged);
    ApplyResult applied = Apply.apply(state, state.index() + 1, 1000, logged);
    state = applied.next();
    assertEquals(ExternalState.in(state), ExternalState.in(History.readBack(state)));
    return applied.result();
  }

  protected static ExternalService service(String node, int port) {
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

  protected void declare(String server, ExternalService... own) {
    ExternalCommands.Declare command =
        ExternalState.in(state).difference(server, List.of(own), _ -> false);
    if (!command.isEmpty()) {
      apply(command);
    }
  }

  protected List<Integer> ports() {
    return state.registry().instances("db").stream()
        .map(it -> it.service().value().port())
        .toList();
  }

  protected CheckStatus status() {
    return state.registry().instances("db").getFirst().status();
  }

  protected Command.Result report(String runner, CheckStatus status) {
    return apply(
        new ExternalCommands.Report(
            runner,
            ExternalState.in(state).runner(runner).version(),
            List.of(new Finding(KEY, "c", status, "text"))));
  }
}
