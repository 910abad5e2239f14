package io.discovery.serf;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.catalog.registry.Service;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Filters of events, which any member of the pool may have written. */
class UserEventTest {
  private static final String MAYBE = "a?".repeat(240);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "'' | true",
        "^web-[0-9]{1,3}$ | true",
        "^[a-z]{2,10}-?[a-z]{0,10}-[0-9]{1,4}$ | true",
        "^[0-9a-f]{0,8}(-?[0-9a-z]{0,4}){3}-[0-9a-f]{1,12}$ | true",
        "db | false",
        "( | false",
        // These would take all memory, and the whole stack of the thread.
        "((w{0,1000}){0,1000}){0,1000} | false",
        "(MAYBE){200} | false",
      })
  void anEventMatchesAgentsInWhoseNameItsFilterIsFound(String filter, boolean matches) {
    UserEvent event = UserEvent.of("deploy", new byte[0], filter.replace("MAYBE", MAYBE), "", "");
    assertEquals(matches, event.appliesTo("web-17", List.of()));
  }

  @ParameterizedTest
  @CsvSource({"^mail$, true", "^smtp1$, true", "web, false"})
  void aServiceMatchesByItsNameOrItsId(String filter, boolean matches) {
    UserEvent event = UserEvent.of("deploy", new byte[0], "", filter, "");
    assertEquals(matches, event.appliesTo("n", List.of(Service.of("smtp1", "mail", 25))));
  }
}
