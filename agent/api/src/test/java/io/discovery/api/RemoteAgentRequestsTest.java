package io.discovery.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.api.json.Json;
import io.discovery.api.model.ExplanationJson;
import io.discovery.backend.forwarding.ForwardedRequest;
import io.discovery.backend.forwarding.ForwardedResponse;
import io.discovery.backend.forwarding.LocalAgentHandler;
import io.discovery.backend.forwarding.RequestForwarder;
import io.discovery.localstate.explanation.Explanation;
import io.discovery.localstate.explanation.ExplanationRequest;
import io.discovery.localstate.explanation.ExplanationStep;
import io.discovery.localstate.explanation.InstanceExplanation;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Requests between agents for data of their own nodes. */
class RemoteAgentRequestsTest {
  private static final byte[] NOTHING = {};

  @ParameterizedTest
  @CsvSource({
    "GET, /v1/agent/why/web, 200",
    "GET, /v1/agent/check/none/history, 404",
    "GET, /v1/agent/self, 403",
    "GET, /v1/agent/services, 403",
    "GET, /v1/kv/secret?stale, 403",
    "PUT, /v1/agent/maintenance?enable=true, 200",
    "PUT, /v1/agent/leave, 403",
    "PUT, /v1/kv/a, 403",
    "PUT, /v1/agent/check/deregister/a, 403",
  })
  void remoteAgentsMayUseOnlySomeEndpoints(String method, String target, int status)
      throws Exception {
    try (RunningApi agent = new RunningApi()) {
      agent.put("/v1/kv/secret", "a");
      for (int i = 0; i < 3; i++) {
        agent.get("/v1/kv/secret?stale"); // repeated requests are answered from the cache
      }
      ForwardedRequest request =
          new ForwardedRequest(method, target, List.of(), NOTHING, "far", RunningApi.NODE);
      ForwardedResponse response = agent.answering.ask(request).get(50, TimeUnit.SECONDS);
      assertEquals(status, response.status());
      assertEquals(RunningApi.NODE, response.about());
    }
  }

  @Test
  void theResponseOfARemoteAgentIsPassedOn() throws Exception {
    try (RunningApi agent = new RunningApi();
        RunningApi far = new RunningApi()) {
      String history = "/v1/agent/check/none/history?node=far";
      assertAnswer(
          504,
          "the agent of far did not answer (no server has a connection to that agent, or"
              + " a server runs"
              + " an older version of discovery)",
          agent.get(history));
      agent.remoteAgents = new LocalAgentHandler("far", far.answering);
      assertAnswer(
          404,
          "Unknown check \"none\": /v1/agent/checks lists the checks of this agent",
          agent.get(history));
      agent.remoteAgents = new LocalAgentHandler("another", far.answering);
      assertAnswer(
          504,
          "the agent of far did not answer (the request reached the node another instead)",
          agent.get(history));
      RequestForwarder silent = _ -> new CompletableFuture<>();
      agent.remoteAgents = silent;
      assertAnswer(504, "the agent of far did not answer (timeout after 1s)", agent.get(history));
    }
  }

  private static void assertAnswer(int status, String text, HttpResponse<String> answer) {
    assertEquals(status + " " + text, answer.statusCode() + " " + answer.body());
  }

  @Test
  void anExplanationReadsBackUnchanged() throws Exception {
    InstanceExplanation chain =
        new InstanceExplanation(
            "web1",
            "10.0.0.1",
            "web",
            "10.0.0.1:80",
            true,
            List.of(
                new ExplanationStep(
                    ExplanationStep.Link.DEFINITION, ExplanationStep.Finding.FINE, "\"<a>\":3", ""),
                new ExplanationStep(
                    ExplanationStep.Link.CHECK,
                    ExplanationStep.Finding.STOPS,
                    "it is ill",
                    "heal it")));
    ExplanationRequest question = new ExplanationRequest("web", "", "", "");
    byte[] text =
        Json.write(ExplanationJson.of(new Explanation(question, List.of(), List.of(chain))));
    assertEquals(
        List.of(chain),
        Json.read(text, ExplanationJson.class).instances().stream()
            .map(ExplanationJson.Instance::parsed)
            .toList(),
        new String(text, StandardCharsets.UTF_8));
  }
}
