package io.discovery.acceptance.web;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The web page during the run of {@code DemoTest}. With {@code -Dscreenshot=write} it replaces the
 * README's picture, and leaves pictures of the other views in its directory.
 */
public final class DemonstrationPages implements AutoCloseable {
  private static final String GOOD = "production 2b3c4d5e";
  private static final String BAD = "production 3c4d5e6f";
  private static final int DESKTOP = 1100;
  private static final int PHONE = 375;

  private final boolean writes = "write".equals(System.getProperty("screenshot"));
  private final Path pictures = Distribution.directory("web-demonstration");
  private final Browser browser = new Browser();
  private final String api;

  /**
   * @param api address and HTTP port of an agent
   */
  public DemonstrationPages(String api) {
    this.api = api;
  }

  public void showTheStoppedCommit() throws IOException {
    browser.emulate(DESKTOP, 900, "light");
    browser.open(api, "timeline?service=web&kind=puppet");
    browser.await(".events", "Puppet on web1 (" + BAD);
    // The graph begins with the service's first version.
    browser.go(
        "services/web?since="
            + browser.run("return [...document.querySelectorAll('.event time')].at(-1).dateTime"));
    browser.await(".cells", "web1 failed web2 held web3 held");
    browser.await(".lead", "2 of 3 instances", GOOD + " on 2 machines", BAD + " on 1 machine");
    browser.await(".readout", "2 of 3 healthy");
    Eventually.await(
        "the mark of the bad commit",
        () ->
            browser.run(
                    """
                    const mark = [...document.querySelectorAll('.bar:has(.run)')].at(-1);
                    const { left, width } = mark.getBoundingClientRect();
                    mark.dispatchEvent(new PointerEvent('pointermove', { bubbles: true, clientX: left + width / 2 }));
                    return '';
                    """)
                + browser.text(".readout"),
        text -> text.contains(BAD));
    if (writes) {
      browser.emulate(DESKTOP, bottomOf(".availability") + 10, "light");
      Files.write(Path.of("../docs/operate/web.png"), browser.screenshot());
    }
    browser.go("");
    browser.await(".problem.degraded", "the turn of web1 has failed", "web2 held web3 held");
    assertEquals("1", browser.run("return document.querySelectorAll('.problem, .notice').length"));
    review("problems");
  }

  /** The questions of a night on call, each with one view. */
  public void answerAfterTheRestart() throws IOException {
    browser.open(api, "timeline?service=web");
    browser.await(
        ".events",
        "turn of web1 for web failed",
        "Puppet on web1 (" + BAD,
        "File[/srv/web/version]");
    review("timeline");

    browser.go("services/web?since=1h");
    browser.await(".figures", "% of the recorded", "degraded for");
    browser.await(".consumers .table", "balancer");
    review("service");

    browser.go("puppet");
    browser.await(".version:first-child", GOOD + " 6 of 7", "held: " + BAD, "web2 held web3 held");
    browser.await(".version:last-child", BAD + " 1 of 7", "web1 failed");
    review("puppet");

    browser.click("web2");
    browser.await(".puppet", "State held", "Version " + GOOD, BAD + ", not fully applied");
    assertEquals("", browser.text(".puppet .passing"));
    review("machine");
    browser.click("Open in the timeline");
    browser.await(".events", "web on web2 left DNS: check service:web failed", "refused");

    browser.go("kv/web/release");
    browser.await(".event", "web/release written by", "balancer");
    review("key");
    assertEquals(List.of(), browser.errors());
  }

  private void review(String name) throws IOException {
    browser.emulate(PHONE, 900, "dark");
    Eventually.await("no violation in " + name, browser::violations, String::isEmpty);
    assertEquals(
        "false",
        browser.run(
            "const all = document.documentElement; return all.scrollWidth > all.clientWidth"),
        name);
    if (writes) {
      for (String scheme : List.of("light", "dark")) {
        for (int width : List.of(PHONE, DESKTOP)) {
          browser.emulate(width, 900, scheme);
          browser.emulate(width, bottomOf("body"), scheme);
          Files.write(
              pictures.resolve("%s-%d-%s.png".formatted(name, width, scheme)),
              browser.screenshot());
        }
      }
    }
  }

  /** Also hides the scroll bar, which a picture should not have. */
  private int bottomOf(String selector) {
    return Integer.parseInt(
        browser.run(
            """
            document.documentElement.style.scrollbarWidth = 'none';
            return Math.ceil(scrollY + document.querySelector(arguments[0]).getBoundingClientRect().bottom);
            """,
            selector));
  }

  @Override
  public void close() {
    browser.close();
  }
}
