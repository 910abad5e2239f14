package io.discovery.cli;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpExchange;
import io.discovery.api.json.Json;
import io.discovery.api.model.ExplanationJson;
import io.discovery.api.model.ExplanationJson.Instance;
import io.discovery.api.model.ExplanationJson.Step;
import io.discovery.api.model.LastChangeJson;
import io.discovery.command.FakeAgent;
import io.discovery.fixtures.Exchanges;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** {@code why} with 2,000 instances, of which 40 fail a check and one has a dead machine. */
class WhyOfLargeServicesTest extends FakeAgent {
  WhyOfLargeServicesTest() throws IOException {}

  private static Instance instance(int number) {
    String node = "n" + number;
    Step step =
        number == 1_999
            ? new Step("node", "stops", node + " has failed", "start it", "")
            : new Step("check", number < 40 ? "stops" : "fine", number + "s on " + node, "", "");
    List<Step> steps =
        number == 50
            ? List.of(step, new Step("node", "note", "no updates", "", ""))
            : List.of(step);
    return new Instance("", node, "", "web", "", step.finding().equals("fine"), false, steps);
  }

  @Override
  protected void answer(HttpExchange exchange) throws IOException {
    String target = exchange.getRequestURI().toString();
    var instances = IntStream.range(0, 2_000).mapToObj(WhyOfLargeServicesTest::instance).toList();
    boolean explains = target.startsWith("/v1/agent/why/");
    byte[] body =
        Json.write(
            explains
                ? new ExplanationJson("web", "", true, "", List.of(), instances)
                : new LastChangeJson("", "", "a commit"));
    Exchanges.respond(exchange, explains || target.contains("node=n0&") ? 200 : 404, body);
  }

  private String why(String option) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text, true);
    assertEquals(0, Verbs.run(out, out, "why", "web", option, "-http-addr=" + address()));
    return text.toString();
  }

  @Test
  void eachCauseIsShownOnce() {
    assertEquals(
        """
        web is answered: 1959 of 2000 instances.

        web on n0: NOT answered
          cause    0s on n0
          change   a commit
            STOP  check         the cause above
          similar  39 more, on n1, n2, n3, n4, n5 and 34 more

        web on n1999: NOT answered
          cause    n1999 has failed
          remedy   start it
            STOP  node          the cause above

        web on n50: answered, with unknown health
            note  node          no updates

        Other instances: 1958 answered. -node shows those of one machine, -all shows all.
        """,
        why("-format=pretty"));
  }

  @Test
  void allShowsEveryInstance() {
    assertContains(why("-all"), "with unknown health\n    old   check");
    assertEquals(2_000, why("-all").lines().filter(line -> line.startsWith("web on ")).count());
  }
}
