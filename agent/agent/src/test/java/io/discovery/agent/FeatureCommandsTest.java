package io.discovery.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acl.AuditedChange;
import io.discovery.acl.CommandRequirements;
import io.discovery.acl.PartCommand;
import io.discovery.acl.Requirement;
import io.discovery.catalog.Command;
import io.discovery.catalog.History;
import io.discovery.catalog.Part;
import io.discovery.catalog.Parts;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.acl.AclRule.Level;
import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Service;
import io.discovery.external.part.ExternalCommands;
import io.discovery.fleet.part.FleetCommands;
import io.discovery.fleet.part.PuppetStatus;
import io.discovery.git.part.GitCommands;
import io.discovery.notify.part.AlertCommands;
import io.discovery.rolling.part.RollingCommands;
import io.discovery.rolling.part.Turn;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Who may submit the commands of the features, and what the audit log says about them. */
class FeatureCommandsTest {
  private static final Requirement NODE = Requirement.write(Resource.NODE, "n");
  private static final Requirement OPERATOR = Requirement.write(Resource.OPERATOR, "");
  private static final Requirement WEB = new Requirement.Instance("n", "web", false);
  private static final Requirement KEYS = new Requirement.Prefix(Resource.KEY, "", Level.WRITE);
  private static final RollingCommands.Decision DECISION =
      new RollingCommands.Decision("web", "kim", "");
  private static final Check HTTP = History.check("http", "web1", CheckStatus.PASSING);
  private static final Part<?>[] PARTS =
      Features.parts(Features.ALL).all().stream().map(Parts.Slot::part).toArray(Part<?>[]::new);

  private final History history = new History(PARTS);

  record Case(PartCommand command, Requirement required, boolean ofServers, String action) {}

  static Stream<Case> cases() {
    return Stream.of(
        new Case(
            new ExternalCommands.Declare("s1", List.of(), List.of()),
            OPERATOR,
            true,
            "external.declare"),
        new Case(new ExternalCommands.Assign(List.of()), OPERATOR, true, ""),
        new Case(new ExternalCommands.Report("n", 0, List.of()), NODE, false, ""),
        new Case(new ExternalCommands.Intervene("n", HTTP, 0, 0), WEB, false, "check.write"),
        new Case(new ExternalCommands.EndIntervention("n", "http", 0), WEB, false, "check.delete"),
        new Case(
            new ExternalCommands.EndIntervention("n", "unknown", 0), NODE, false, "check.delete"),
        new Case(turn("1", Turn.State.PENDING), NODE, false, "rolling.pending"),
        new Case(new RollingCommands.Release("n", DECISION), NODE, false, "rolling.release"),
        new Case(new RollingCommands.Stop("n"), NODE, false, ""),
        new Case(new RollingCommands.Pause(DECISION), OPERATOR, false, "rolling.pause"),
        new Case(new RollingCommands.Resume(DECISION), OPERATOR, false, "rolling.resume"),
        new Case(new RollingCommands.Allow(DECISION, 1), OPERATOR, false, "rolling.allow"),
        new Case(new RollingCommands.Accept(DECISION), OPERATOR, false, "rolling.accept"),
        new Case(
            new FleetCommands.ReportPuppet("n", new PuppetStatus(null, null, 1), List.of(), 1),
            NODE,
            false,
            ""),
        new Case(new FleetCommands.ReportLookups("n", List.of(), false, 1), NODE, false, ""),
        new Case(new GitCommands.Reset("unknown"), KEYS, true, "git.reset"),
        new Case(new GitCommands.Report("unknown", null), KEYS, true, ""),
        new Case(new AlertCommands.Delivery("m", "ops", true, null), OPERATOR, true, ""));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void aCommandNeedsItsPermissionAndIsAudited(Case each) {
    Snapshot state =
        history.apply(History.register("n", Service.of("web1", "web", 80), HTTP)).next();
    Command command = History.readBack(each.command(), PARTS);
    assertEquals(List.of(each.required()), CommandRequirements.ofClient(command, state));
    assertEquals(List.of(each.required()), CommandRequirements.ofAgent(command, state));
    assertEquals(each.ofServers(), CommandRequirements.isReservedForServers(command));
    assertEquals(
        each.action(),
        AuditedChange.of(command, state).stream().map(AuditedChange::action).findAny().orElse(""));
  }

  @Test
  void everyPartHasACase() {
    for (Part<?> part : PARTS) {
      assertTrue(
          cases().anyMatch(each -> part.apply(history.now(), each.command()) != null),
          part::toString);
    }
  }

  @Test
  void aTurnIsAuditedWhenItIsNewOrChangesItsState() {
    history.apply(History.register("n", Service.of("web1", "web", 80)));
    Snapshot pending = history.apply(turn("1", Turn.State.PENDING)).next();
    assertEquals(List.of(), AuditedChange.of(turn("1", Turn.State.PENDING), pending));
    assertEquals(1, AuditedChange.of(turn("2", Turn.State.PENDING), pending).size());
    AuditedChange change = AuditedChange.of(turn("1", Turn.State.WAITING), pending).getFirst();
    assertEquals("rolling.waiting", change.action());
    assertTrue(change.object().startsWith("n/web1 by kim"), change.object());
  }

  private static PartCommand turn(String id, Turn.State state) {
    return new RollingCommands.Declare(
        "n",
        0,
        List.of(new Turn.Request(id, List.of("web1"), false, state, "kim", "", 60_000, "")));
  }
}
