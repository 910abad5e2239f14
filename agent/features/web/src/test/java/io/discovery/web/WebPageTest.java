package io.discovery.web;

import static io.discovery.api.Responses.assertStatus;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.api.RunningApi;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The files of the web page. The acceptance tests open it in a browser. */
class WebPageTest {
  private static final Path SOURCES = Path.of("src/main/resources/io/discovery/web/page");

  @AutoClose
  private final RunningApi api =
      new RunningApi(RunningApi.ACCESS, (parts, _) -> List.of(new WebFeature.Page(parts)));

  @Test
  void everyFileIsServedWithThePolicyAndMakesNoMarkupOfText() throws IOException {
    List<Path> files;
    try (Stream<Path> all = Files.walk(SOURCES)) {
      files = all.filter(Files::isRegularFile).toList();
    }
    assertTrue(files.size() > 10, files::toString);
    for (Path file : files) {
      HttpResponse<String> answer = api.get("/ui/" + SOURCES.relativize(file));
      assertEquals(Files.readString(file), answer.body(), file::toString);
      String policy = answer.headers().firstValue("Content-Security-Policy").orElseThrow();
      assertTrue(policy.startsWith("default-src 'self';") && !policy.contains("unsafe"), policy);
      assertFalse(answer.body().contains("nnerHTML"), file::toString);
    }
  }

  /** After an upgrade of a library, read what has changed, then write its new digest here. */
  @ParameterizedTest
  @CsvSource({
    "preact.umd.js, 6ba7a5946990492ba7fc40e79530a1164739f586077070e558878a51d341c0b5",
    "hooks.umd.js, ccc0a594540115e4992f4925734868c4ecacfb0e604e86c47b11cdf41a6a56cc",
    "htm.module.js, ab33dd3f38059b9be4d5f5350128eefb2356639c4e0bbe9d9e8b3ba75847e9e4",
    "uPlot.esm.js, 86764b8fd3b92ac2deaaaab6cb1e3568251cea4e779aac3b3a5c8ed1c7dd1fc0",
    "uPlot.min.css, df630c6a8d6f8eeaff264b50f73ce5b114f646ffd9a0bb74f049b0a00135fa04",
  })
  void theLibrariesHaveTheirKnownContent(String name, String digest)
      throws NoSuchAlgorithmException {
    byte[] served = api.get("/ui/vendor/" + name).body().getBytes(StandardCharsets.UTF_8);
    assertEquals(
        digest, HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(served)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"none.js", "views", "views/", "..%2FPageFiles.class", "%2E%2E/PageFiles.class"})
  void nothingElseIsServed(String name) {
    assertTrue(List.of(301, 404).contains(api.get("/ui/" + name).statusCode()));
  }

  @Test
  void anUnchangedFileIsNotSentAgain() {
    String tag = api.get("/ui/").headers().firstValue("ETag").orElseThrow();
    assertStatus(304, api.send("GET", "/ui/", "", "If-None-Match", tag));
    assertStatus(200, api.send("GET", "/ui/app.js", "", "If-None-Match", tag));
  }

  @Test
  void theRedirectToThePageKeepsThePrefixOfAProxy() {
    assertEquals("ui/?dc=b", api.get("/ui?dc=b").headers().firstValue("Location").orElseThrow());
  }

  @Test
  void onlyBrowsersAreSentFromTheRootToThePage() {
    HttpResponse<String> browser =
        api.send("GET", "/", "", "Accept", "text/html,application/xhtml+xml");
    assertStatus(302, browser);
    assertEquals("ui/", browser.headers().firstValue("Location").orElseThrow());
    assertStatus(200, api.send("GET", "/", "", "Accept", "text/html, */*"));
  }
}
