package io.discovery.templates;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.api.http.AddressTranslation;
import io.discovery.api.json.Json;
import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.ExpectedCommands;
import io.discovery.catalog.Samples;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.FeatureLevel;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SelectionTest {
  private static final List<String> NAMES = List.of("a", "A", "a-b", "b", "c", "d");
  private static final Map<String, Source.Selector> SOURCES =
      Map.of(
          "all",
          new Source.Selector(
              Source.Kind.SERVICES, "", List.of("http"), "", true, false, List.of(), false),
          "expected",
          new Source.Selector(
              Source.Kind.SERVICES, "", List.of(), "", false, false, List.of(), true));

  private final Random random = new Random(1);

  private Command change() {
    Node node = Node.ofAgent("node" + random.nextInt(8), "", "192.0.2." + random.nextInt(2));
    String id = "id" + random.nextInt(3);
    Service service =
        Service.of(
            id,
            NAMES.get(random.nextInt(NAMES.size())),
            80,
            random.nextInt(4) == 0 ? "other" : "http");
    CheckStatus status = List.of(CheckStatus.values()).get(random.nextInt(3));
    Check check =
        new Check(
            id, id, status, "", "", random.nextBoolean() ? id : "", "", List.of(), "", 0, "", null);
    return switch (random.nextInt(9)) {
      case 8 -> new ExpectedCommands.Declare(node.name(), List.of(id), false);
      case 0 -> new Command.DeregisterNode(node.name());
      case 1 -> new Command.DeregisterService(node.name(), id);
      case 2, 3 -> new Command.Register(node, true, List.of(), List.of(check));
      default -> new Command.Register(node, false, List.of(service), List.of());
    };
  }

  @Test
  void aSourceWithAbsentInstancesChangesAtARetirementAndNotAtAShutdown() {
    Snapshot state = Apply.configured(Snapshot.EMPTY, 1, FeatureLevel.EXPECTED);
    for (Command each :
        List.of(
            new Command.Register(
                Node.ofAgent("a", "", "192.0.2.1"),
                false,
                List.of(Service.of("web", "web", 80)),
                List.of()),
            new ExpectedCommands.Declare("a", List.of("web"), false),
            new Command.DeregisterNode("a"))) {
      state = Samples.after(state, each);
    }
    ApplyResult retired =
        Apply.apply(state, state.index() + 1, 0, new ExpectedCommands.Retire("a", ""));
    for (Source.Kind kind : List.of(Source.Kind.SERVICE, Source.Kind.SERVICES)) {
      Source.Selector source =
          new Source.Selector(kind, "web", List.of(), "", false, false, List.of(), true);
      Selection away = new Selection(state, "home", List.of(), new AddressTranslation(false));
      assertEquals("192.0.2.1:80", away.find(source).members().getFirst().endpoint());
      assertTrue(away.topics(source).stream().anyMatch(retired.changed()::contains));
      assertEquals(
          List.of(),
          new Selection(retired.next(), "home", List.of(), new AddressTranslation(false))
              .find(source)
              .members());
    }
  }

  @Test
  void theChangedServicesCompleteThePreviousAnswer() {
    Snapshot state = Apply.configured(Snapshot.EMPTY, 0, FeatureLevel.EXPECTED);
    Source.Answer known = new Source.Answer(0, Map.of());
    int leftOut = 0;
    for (int index = 1; index <= 2000; index++) {
      state = Apply.apply(state, index, 0, change()).next();
      if (random.nextBoolean()) {
        Selection selection =
            new Selection(state, "home", List.of(), new AddressTranslation(false));
        Source.Answer sent =
            Json.read(
                Json.write(selection.answer(SOURCES, "c", known.index())), Source.Answer.class);
        leftOut += sent.unchanged().getOrDefault("all", List.of()).size();
        known = sent.completedBy(known);
        assertEquals(selection.answer(SOURCES, "c", 0), known, "index " + index);
      }
    }
    assertTrue(leftOut > 1000, leftOut + " services were left out");
  }
}
