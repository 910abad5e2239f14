package io.discovery.notify;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.api.FeatureAgent;
import io.discovery.command.VerbRun;
import io.discovery.document.text.Phrases;
import io.discovery.fixtures.Await;
import io.discovery.notify.part.AlertCommands;
import io.discovery.notify.part.AlertMessage;
import io.discovery.notify.part.AlertState;
import io.discovery.notify.part.Incident;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The verbs {@code silence}, {@code ack} and {@code notify} on the real API and catalog. */
class SilenceVerbsTest {
  @AutoClose private final FeatureAgent agent;

  SilenceVerbsTest(@TempDir Path data) {
    agent = new FeatureAgent(new NotifyFeature(), data);
  }

  private VerbRun run(String words) {
    return VerbRun.of(new NotifyFeature(), words, agent.addressOption());
  }

  private void assertPrints(String words, String pattern) {
    String out = run(words).out();
    assertTrue(out.matches("(?s)" + pattern), out);
  }

  @Test
  void silencesAreAddedReplacedListedAndEnded() {
    String tomorrow = Phrases.time(System.currentTimeMillis() + 86_400_000).replace("Z", "+01:00");
    assertTrue(run("silence -service Web -reason first").err().contains("check the name"));
    run("silence web -reason second -for 1d -author ann").succeeds();
    run("silence -service web -reason later -author bob -from " + tomorrow).succeeds();
    assertPrints(
        "silence", "service web until \\S+ by ann: second\nservice web from .* by bob: later\n");
    run("silence -node web -disable").fails(1, "has no silence");
    run("silence -service web -end").succeeds();
    assertPrints("silence", "Nothing is silenced.\n");
    assertPrints("silence web -reason x -from 22:00", ".* for 2h from \\S+T22:00:00\\S+\n");
  }

  @Test
  void aSilenceThatWouldNotWorkIsRefused() {
    run("silence -node a -reason x -for soon").fails(1, "write 30m");
    run("silence -node a -reason x -from 25:00").fails(1, "Invalid -from", "write a duration");
    run("silence -node a -reason x -from 2001-01-01T00:00Z").fails(1, "must end in the future");
    run("silence -node web* -reason x").fails(1, "exact name");
  }

  @Test
  void theStatusShowsAcknowledgementsAndOnlyRealDeliveries() {
    List<String> web = List.of("web");
    List<String> contacts = List.of("ops", "dev", "chat");
    Incident.LastMessage last = new Incident.LastMessage("down", false, 0, 1);
    Incident incident =
        new Incident("i", Incident.Kind.SERVICE, List.of("a\tweb"), web, contacts, 0, last, null);
    AlertMessage message =
        new AlertMessage("i", "i", "problem", "warning", web, 0, 0, "", "", contacts);
    Stream.of(
            new AlertCommands.Decide(0, List.of(incident), List.of(), List.of(message)),
            new AlertCommands.Delivery("i", "ops", true, null),
            new AlertCommands.Delivery(
                "i", "dev", true, new AlertState.Failure("dev", "given up", 0)))
        .forEach(each -> Await.result(agent.parts().catalog().submit(each)));
    run("ack web -reason known -for 1h").succeeds();
    assertPrints("notify", ".* for ops; NOT delivered to dev, chat\n  ack .* until \\S+ known\n.*");
    run("ack -service web -disable").succeeds();
    run("ack web -withdraw").fails(1, "no acknowledged incident");
  }
}
