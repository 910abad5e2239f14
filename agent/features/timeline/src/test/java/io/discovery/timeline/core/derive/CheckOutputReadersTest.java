package io.discovery.timeline.core.derive;

import static io.discovery.timeline.core.derive.TestLog.check;
import static io.discovery.timeline.core.derive.TestLog.register;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.acl.Permissions;
import io.discovery.acl.RuleSet;
import io.discovery.acl.Visibility;
import io.discovery.catalog.Topic;
import io.discovery.catalog.acl.AclRule;
import io.discovery.catalog.acl.AclRule.Level;
import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Service;
import io.discovery.timeline.core.Event;
import io.discovery.timeline.core.EventVisibility;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CheckOutputReadersTest {
  private static final Service WEB = Service.of("web", "web", 80);

  private static List<Permissions> readers() {
    List<Permissions> all = new ArrayList<>(List.of(Permissions.BuiltIn.values()));
    for (Level node : List.of(Level.READ, Level.DENY)) {
      for (Level service : List.of(Level.READ, Level.DENY)) {
        List<AclRule> rules =
            List.of(
                new AclRule(Resource.NODE, "n1", false, node),
                new AclRule(Resource.SERVICE, "web", false, service));
        all.add(new RuleSet(rules, false));
        all.add(new RuleSet(rules, true));
      }
    }
    return all;
  }

  /** A critical check of the node is recorded only in the events of the instances that it moves. */
  @ParameterizedTest
  @CsvSource({
    "web, CRITICAL, true",
    "web, WARNING, true",
    "'', WARNING, false",
    "'', CRITICAL, true"
  })
  void theOutputOfACheckHasTheReadersThatItHasInTheCatalog(
      String instance, CheckStatus status, boolean needsService) {
    TestLog log = new TestLog(false);
    log.apply(register("n1", WEB, check("c", instance, CheckStatus.PASSING, "")));
    List<Event> events = log.apply(register("n1", WEB, check("c", instance, status, "canary")));
    for (Permissions reader : readers()) {
      boolean inCatalog =
          Visibility.of(log.state, new Topic.OfNode("n1"), reader)
              .snapshot()
              .registry()
              .node("n1")
              .stream()
              .anyMatch(it ->
                  it.checks().containsKey("c")
                      && (!needsService || it.services().containsKey("web")));
      EventVisibility visibility = new EventVisibility(reader, false, "");
      assertEquals(
          inCatalog,
          events.stream().anyMatch(it -> String.valueOf(visibility.of(it)).contains("canary")),
          reader::toString);
    }
  }
}
