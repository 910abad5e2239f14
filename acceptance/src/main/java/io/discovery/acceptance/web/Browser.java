package io.discovery.acceptance.web;

import com.sun.security.auth.module.UnixSystem;
import io.discovery.acceptance.Eventually;
import io.discovery.freeports.Ports;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.logging.Level;
import java.util.stream.Stream;
import org.openqa.selenium.By;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WindowType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;

/** A headless Chromium. Methods act on the current tab, and wait until they can. */
final class Browser implements AutoCloseable {
  private final ChromeDriver driver;
  private final String firstTab;

  Browser() {
    ChromeOptions options =
        new ChromeOptions().setBinary(new File("src/main/sh/chromium").getAbsoluteFile());
    options.addArguments(
        "--headless",
        "--disable-gpu",
        "--disable-dev-shm-usage",
        "--disable-background-networking",
        "--disable-component-update",
        "--no-proxy-server",
        "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.*",
        "--window-size=1200,900");
    if (new UnixSystem().getUid() == 0) {
      options.addArguments("--no-sandbox"); // Chromium does not start as root otherwise
    }
    LoggingPreferences logs = new LoggingPreferences();
    logs.enable(LogType.BROWSER, Level.SEVERE);
    options.setCapability(ChromeOptions.LOGGING_PREFS, logs);
    // With both programs named, Selenium downloads nothing.
    driver =
        new ChromeDriver(
            new ChromeDriverService.Builder()
                .usingDriverExecutable(onPath("chromedriver"))
                .usingPort(Ports.free())
                .withTimeout(Eventually.TIMEOUT)
                .build(),
            options);
    driver.manage().timeouts().scriptTimeout(Eventually.TIMEOUT);
    firstTab = driver.getWindowHandle();
  }

  private static File onPath(String program) {
    return Stream.of(Objects.requireNonNullElse(System.getenv("PATH"), "").split(":", -1))
        .map(directory -> new File(directory, program))
        .filter(File::canExecute)
        .findFirst()
        .orElseThrow(() ->
            new AssertionError(
                program + " is missing: install the packages chromium and chromium-driver"));
  }

  /** Loads the page anew, with the view after {@code #/}. */
  void open(int port, String view) {
    open("127.0.0.1:" + port, view);
  }

  /** The same for an address with a port. */
  void open(String api, String view) {
    driver.get("about:blank");
    driver.get("http://" + api + "/ui/#/" + view);
  }

  /** Shows another view without loading the page. */
  void go(String view) {
    String _ = run("location.hash = '#/' + arguments[0]", view);
  }

  /** Sets the time zone, by its name in the IANA database; empty for that of the host. */
  void zone(String name) {
    driver.executeCdpCommand("Emulation.setTimezoneOverride", Map.of("timezoneId", name));
  }

  /** Opens a tab, which hides the others of its window, or a window; returns its handle. */
  String add(WindowType kind) {
    return driver.switchTo().newWindow(kind).getWindowHandle();
  }

  void switchTo(String handle) {
    driver.switchTo().window(handle);
  }

  /** Closes all tabs but the first. */
  void closeOthers() {
    for (String each : driver.getWindowHandles()) {
      if (!each.equals(firstTab)) {
        driver.switchTo().window(each).close();
      }
    }
    switchTo(firstTab);
  }

  /** Returns the result of a script as text. */
  String run(String script, Object... arguments) {
    return String.valueOf(driver.executeScript(script, arguments));
  }

  /** The rendered text of all elements that match, with single spaces. */
  String text(String selector) {
    return run(
        "return [...document.querySelectorAll(arguments[0])].map((each) => each.innerText).join('"
            + " ').replace(/\\s+/g, ' ')",
        selector);
  }

  /** Waits until the text of the matching elements contains all the parts, and returns it. */
  String await(String selector, String... parts) {
    return Eventually.await(
        selector + " shows " + List.of(parts),
        () -> text(selector),
        seen -> Stream.of(parts).allMatch(seen::contains));
  }

  /** Clicks the first button or link that has this text; in the dialog if one is open. */
  void click(String label) {
    String path =
        "(//dialog|//body[not(.//dialog)])//*[self::button or self::a][normalize-space()='%s']"
            .formatted(label);
    Eventually.awaitTrue(
        "a click on " + label,
        () -> {
          driver.findElement(By.xpath(path)).click();
          return true;
        });
  }

  /** Replaces the text of a field. */
  void fill(String selector, String text) {
    Eventually.awaitTrue(
        "the field " + selector + " is filled",
        () -> {
          driver.findElement(By.cssSelector(selector)).clear();
          driver.findElement(By.cssSelector(selector)).sendKeys(text);
          return true;
        });
  }

  /** Sends keys to whatever has the focus. */
  void press(CharSequence... keys) {
    new Actions(driver).sendKeys(keys).perform();
  }

  /** Sets the size of the viewport, and the colour scheme {@code light} or {@code dark}. */
  void emulate(int width, int height, String scheme) {
    driver.executeCdpCommand(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
    driver.executeCdpCommand(
        "Emulation.setEmulatedMedia",
        Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
  }

  /** From now on the requests for these URLs fail; a star matches any text. */
  void block(String... urls) {
    driver.executeCdpCommand("Network.enable", Map.of());
    driver.executeCdpCommand("Network.setBlockedURLs", Map.of("urls", List.of(urls)));
  }

  /** The number of DOM nodes in memory, also of those that are no longer on the page. */
  long nodesInMemory() {
    driver.executeCdpCommand("HeapProfiler.collectGarbage", Map.of());
    Object nodes = driver.executeCdpCommand("Memory.getDOMCounters", Map.of()).get("nodes");
    return Long.parseLong(String.valueOf(nodes));
  }

  byte[] screenshot() {
    return driver.getScreenshotAs(OutputType.BYTES);
  }

  /** The violations of WCAG 2.2 AA that axe finds, one a line. */
  String violations() throws IOException {
    if (run("return typeof axe").equals("undefined")) {
      try (InputStream axe =
          Objects.requireNonNull(Browser.class.getResourceAsStream("/axe.min.js"))) {
        String _ = run(new String(axe.readAllBytes(), StandardCharsets.UTF_8));
      }
    }
    return run(
        """
        return axe.run({runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'], resultTypes: ['violations']})
          .then((found) => found.violations.map((each) => each.help + ': ' + each.nodes[0].html).join('\\n'));
        """);
  }

  /** Exceptions and violations of the policy since the last call; not the refusals of the API. */
  List<String> errors() {
    return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
        .map(LogEntry::getMessage)
        .filter(each ->
            !(each.contains("Failed to load resource")
                && (each.contains("/v1/") || each.contains("net::ERR_"))))
        .toList();
  }

  @Override
  public void close() {
    driver.quit();
  }
}
