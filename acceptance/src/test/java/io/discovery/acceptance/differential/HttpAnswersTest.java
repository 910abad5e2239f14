package io.discovery.acceptance.differential;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Command;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Json;
import io.discovery.acceptance.differential.HttpAnswers.Answer;
import io.discovery.acceptance.differential.Peers.Peer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** An HTTP check accepts every answer that Consul 1.8.7 and curl both accept. */
class HttpAnswersTest {
  private static final long FIRST = Long.getLong("differential.first", 1);
  private static final int CASES = Integer.getInteger("differential.cases", 200);
  private static final Pattern SEED = Pattern.compile("GET /seed/(\\d+) ");

  private final Map<Long, Answer> answers = new TreeMap<>();
  private final Map<Long, String> urls = new TreeMap<>();
  @AutoClose private final ServerSocket server;

  HttpAnswersTest() throws IOException {
    server = new ServerSocket(0, CASES, InetAddress.getLoopbackAddress());
    String origin = "127.0.0.1:" + server.getLocalPort();
    for (long seed = FIRST; seed < FIRST + CASES; seed++) {
      answers.put(seed, new HttpAnswers(seed, origin).generate());
      urls.put(seed, "http://" + origin + "/seed/" + seed);
    }
  }

  @Test
  void anAnswerThatConsulAndCurlAcceptHasTheSameStatus() throws IOException {
    Thread.ofVirtual().start(this::serve);
    try (Peers peers = new Peers("{}")) {
      declare(peers.consul(), false);
      declare(peers.ours(), true);
      List<String> curl = curl();
      Map<Long, Json> consul = results(peers.consul());
      Map<Long, Json> ours = results(peers.ours());
      List<String> wrong = new ArrayList<>();
      int accepted = 0;
      for (long seed : answers.keySet()) {
        Json ofConsul = requireNonNull(consul.get(seed));
        Json own = requireNonNull(ours.get(seed));
        String theirs = ofConsul.get("Status").text();
        boolean both = curl.get((int) (seed - FIRST)).equals("0") && !theirs.equals("critical");
        // A failure that the server reports must not be lost either.
        boolean failure = ofConsul.get("Output").text().contains(": 503");
        accepted += both ? 1 : 0;
        if ((both || failure) && !own.get("Status").text().equals(theirs)) {
          wrong.add(describe(seed, theirs, own));
        }
      }
      assertEquals("", String.join("\n", wrong));
      assertTrue(accepted > CASES / 3, "only " + accepted + " answers were accepted by both");
      System.out.println("Consul and curl accept " + accepted + " of " + CASES + " answers.");
    }
  }

  private String describe(long seed, String theirs, Json ours) {
    String text =
        "seed %d is %s in Consul: %s; discovery: %s"
            .formatted(seed, theirs, answers.get(seed), ours.get("Output").text());
    return text.replaceAll("x{20,}", "x…")
        .replaceAll("(?:Set-Cookie: a=b\r?\n)++", "cookies…")
        .replace("\r", "\\r")
        .replace("\n", "\\n");
  }

  private void serve() {
    try {
      while (true) {
        Socket client = server.accept();
        Thread.ofVirtual().start(() -> answer(client));
      }
    } catch (IOException e) {
      // The test has ended.
    }
  }

  /** Any path without a seed is the target of a redirect. */
  private void answer(Socket client) {
    try (client) {
      var in = new InputStreamReader(client.getInputStream(), StandardCharsets.ISO_8859_1);
      Stream<String> head = new BufferedReader(in).lines().takeWhile(line -> !line.isEmpty());
      Matcher seed = SEED.matcher(head.collect(Collectors.joining()));
      String bytes =
          seed.lookingAt()
              ? requireNonNull(answers.get(Long.parseLong(seed.group(1)))).bytes()
              : "HTTP/1.0 200 OK\r\n\r\n" + HttpAnswers.BODY;
      client.getOutputStream().write(bytes.getBytes(StandardCharsets.ISO_8859_1));
    } catch (IOException | UncheckedIOException e) {
      // The client has read enough.
    }
  }

  /** Only discovery can look for a text in the body, which shows that it is decoded. */
  private void declare(Peer peer, boolean expectsBody) throws IOException {
    String checks =
        urls.keySet().stream()
            .map(seed ->
                """
                {"id": "%d", "name": "n", "http": "%s", "interval": "2s", "timeout": "60s"%s}\
                """
                    .formatted(
                        seed,
                        urls.get(seed),
                        expectsBody && requireNonNull(answers.get(seed)).hasBody()
                            ? ", \"expect_body\": \"" + HttpAnswers.BODY + "\""
                            : ""))
            .collect(Collectors.joining(",\n", "{\"checks\": [", "]}"));
    Files.writeString(peer.directory().resolve("conf.d/checks.json"), checks);
    peer.http().put("/v1/agent/reload", "").requireSuccess();
  }

  /** The exit status of curl for each answer. Some errors end a process that has several URLs. */
  private List<String> curl() {
    String each = "for url; do curl -q -sLm60 --noproxy '*' -o /dev/null $url; echo $?; done";
    List<String> line = new ArrayList<>(List.of("sh", "-c", each, "sh"));
    line.addAll(urls.values());
    return Command.of(line.toArray(String[]::new)).check().out().lines().toList();
  }

  private Map<Long, Json> results(Peer peer) {
    Map<Long, Json> results = new HashMap<>();
    Eventually.awaitTrue(
        "every check has run; the log is in " + peer.directory(),
        () -> {
          Json checks = peer.http().json("/v1/agent/checks");
          for (String id : checks.names()) {
            if (!checks.get(id).get("Output").text().isEmpty()) {
              results.put(Long.parseLong(id), checks.get(id));
            }
          }
          return results.size() == CASES;
        });
    return results;
  }
}
