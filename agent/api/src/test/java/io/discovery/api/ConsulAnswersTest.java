package io.discovery.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Replays recorded requests in order, and compares the answers with those of Consul 1.8.7 (one
 * server). They are equal byte for byte, except for indexes and the order of a service's merged
 * tags, which is random in Consul and sorted here. Names stand for the ids of sessions. An error
 * begins with Consul's text, and may continue with a remedy.
 */
class ConsulAnswersTest {
  private static final Pattern CREATED = Pattern.compile("\\{\"ID\":\"(.+)\"}");
  private static final Pattern INDEXES = Pattern.compile("(\"(?:Create|Modify)Index\": ?)\\d+");

  private record Step(
      String method, String target, String body, int status, String type, String answer) {}

  /** One run over a transcript. */
  private static final class Replay {
    final RunningApi api = new RunningApi();
    private final Map<String, String> ids = new HashMap<>();

    void step(Step step) {
      HttpResponse<String> response =
          api.send(step.method, withIds(step.target), withIds(step.body));
      assertEquals(step.status, response.statusCode(), response::body);
      assertEquals(step.type, response.headers().firstValue("content-type").orElse("-"));
      String answer = INDEXES.matcher(response.body()).replaceAll("$10").stripTrailing();
      storeId(step.answer, answer);
      if (step.status >= 500 || step.answer.endsWith(":")) {
        assertTrue(answer.startsWith(withIds(step.answer)), answer);
      } else {
        assertEquals(withIds(step.answer), answer);
      }
    }

    private void storeId(String expected, String answer) {
      Matcher name = CREATED.matcher(expected);
      Matcher id = CREATED.matcher(answer);
      if (name.matches() && id.matches()) {
        ids.put(name.group(1), id.group(1));
      }
    }

    private String withIds(String text) {
      String whole = text;
      for (Map.Entry<String, String> id : ids.entrySet()) {
        whole = whole.replace(id.getKey(), id.getValue());
      }
      return whole;
    }
  }

  @TestFactory
  Stream<DynamicTest> answersAreThoseOfConsul() throws IOException {
    return replay("consul-answers.txt");
  }

  @TestFactory
  Stream<DynamicTest> answersAboutSessionsAndLocksAreThoseOfConsul() throws IOException {
    return replay("consul-sessions.txt");
  }

  @TestFactory
  Stream<DynamicTest> answersToTransactionsAreThoseOfConsul() throws IOException {
    return replay("consul-transactions.txt");
  }

  @TestFactory
  Stream<DynamicTest> filtersSelectTheSameElementsAsInConsul() throws IOException {
    return replay("consul-filters.txt");
  }

  private static Stream<DynamicTest> replay(String transcript) throws IOException {
    List<Step> steps = steps(transcript);
    assertFalse(steps.isEmpty());
    Replay replay = new Replay();
    return steps.stream()
        .map(step ->
            DynamicTest.dynamicTest(step.method + " " + step.target, () -> replay.step(step)))
        .onClose(replay.api::close);
  }

  private static List<Step> steps(String transcript) throws IOException {
    List<Step> steps = new ArrayList<>();
    for (String block : text(transcript).split("(?m)^> ", -1)) {
      if (!block.isBlank()) {
        int answer = block.indexOf("\n< ");
        String[] request = block.substring(0, answer).split(" ", 3);
        String[] reply = block.substring(answer + 3).split("\n", 2);
        String[] head = reply[0].split(" ", 2);
        steps.add(
            new Step(
                request[0],
                request[1],
                request.length > 2 ? request[2] : "",
                Integer.parseInt(head[0]),
                head[1],
                reply[1].stripTrailing()));
      }
    }
    return steps;
  }

  private static String text(String transcript) throws IOException {
    try (InputStream in =
        Objects.requireNonNull(
            ConsulAnswersTest.class.getResourceAsStream(transcript), "transcript")) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
