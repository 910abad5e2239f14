package io.discovery.api;

import static io.discovery.api.Responses.assertStatus;
import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.backend.CommandFailure;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An invalid request is answered with 4xx and a remedy. */
@Timeout(120)
class ErrorsTest {
  @AutoClose private static RunningApi api;

  @BeforeAll
  static void start() {
    api = new RunningApi();
    api.put("/v1/agent/service/register", "{\"Name\":\"web\",\"Port\":80}");
    api.put(
        "/v1/agent/check/register",
        "{\"Name\":\"tcp\",\"TCP\":\"localhost:1\",\"Interval\":\"9s\"}");
  }

  @Test
  void aStackOverflowIsAnsweredWithAnError() throws Exception {
    try (RunningApi other = new RunningApi()) {
      other.remoteAgents =
          _ -> {
            throw new StackOverflowError();
          };
      assertStatus(
          500,
          other
              .sendAsync("GET", "/v1/agent/check/a/history?node=far", "")
              .get(50, TimeUnit.SECONDS));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          GET    | /v1/nope                                | 404 | no endpoint "/v1/nope"
          GET    | /v1/connect/ca/roots                    | 404 | service mesh is not supported
          GET    | /v1/internal/ui/absent                  | 404 | not available in this version
          GET    | /v1/acl/tokens                          | 401 | ACL support disabled
          PUT    | /v1/acl/bootstrap                       | 401 | ACL support disabled
          PUT    | /v1/agent/token/default                 | 401 | ACL support disabled
          POST   | /v1/catalog/nodes                       | 405 | method POST not allowed
          HEAD   | /v1/kv/a                                | 405 |
          GET    | /v1/agent/reload                        | 405 | method GET not allowed
          GET    | /v1/kv/%01                              | 400 | cannot be printed
          GET    | /v1/kv/%ff                              | 400 | UTF-8
          GET    | /v1/catalog/nodes?index=abc             | 400 | Invalid index: "abc"
          GET    | /v1/catalog/nodes?index=-1              | 400 | Invalid index: "-1"
          GET    | /v1/catalog/nodes?wait=abc              | 400 | Invalid wait time: "abc"
          GET    | /v1/catalog/nodes?stale&consistent      | 400 | conflicting semantics
          GET    | /v1/catalog/nodes?cached&consistent     | 400 | conflicting semantics
          GET    | /v1/catalog/nodes?dc=mars               | 400 | No path to datacenter "mars"
          GET    | /v1/status/leader?dc=mars               | 400 | No path to datacenter "mars"
          PUT    | /v1/kv/a?dc=mars                        | 400 | No path to datacenter "mars"
          GET    | /v1/agent/services?filter=x+==+y        | 400 | Selector "x" is not valid: replace
          GET    | /v1/agent/self?filter=x                 | 400 | ?filter= is not available on this endpoint
          GET    | /v1/health/service/web?ns=x             | 400 | Namespaces are a
          GET    | /v1/kv/a?ns=x                           | 400 | Namespaces are a
          GET    | /v1/health/service/web?passing=banana   | 400 | Invalid value for ?passing
          GET    | /v1/health/service/                     | 400 | Missing service name
          GET    | /v1/health/checks/                      | 400 | Missing service name
          GET    | /v1/health/node/                        | 400 | Missing node name
          GET    | /v1/health/state/                       | 400 | Missing check state
          GET    | /v1/health/state/bogus                  | 400 | Unknown check state "bogus"
          GET    | /v1/catalog/service/                    | 400 | Missing service name
          GET    | /v1/catalog/node/                       | 400 | Missing node name
          GET    | /v1/catalog/node-services/              | 400 | Missing node name
          PUT    | /v1/kv/                                 | 400 | Missing key name
          PUT    | /v1/kv/a?cas=abc                        | 400 | Invalid cas: "abc"
          PUT    | /v1/kv/a?cas=-1                         | 400 | Invalid cas: "-1"
          PUT    | /v1/kv/a?cas=                           | 400 | Invalid cas: ""
          PUT    | /v1/kv/a?cas                            | 400 | Invalid cas: ""
          PUT    | /v1/kv/a?flags=abc                      | 400 | Invalid flags: "abc"
          PUT    | /v1/kv/a?flags=                         | 400 | Invalid flags: ""
          DELETE | /v1/kv/a?cas=1&recurse                  | 400 | Conflicting flags
          DELETE | /v1/kv/a?cas=abc                        | 400 | Invalid cas: "abc"
          DELETE | /v1/kv/a?cas=                           | 400 | Invalid cas: ""
          PUT    | /v1/operator/autopilot/configuration?cas= | 400 | Invalid cas: ""
          GET    | /v1/agent/service/none                  | 404 | unknown service ID: none
          PUT    | /v1/agent/service/deregister/           | 400 | ServiceID missing
          PUT    | /v1/agent/check/pass/                   | 400 | Missing check ID
          """)
  void requestsAreRefused(String method, String target, int status, String sentence) {
    assertStatus(status, api.send(method, target, ""), sentence == null ? "" : sentence);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          agent/service/register     | {                                   | request body:1:
          agent/service/register     |                                     | request body:1:1
          agent/service/register     | []                                  | not an object
          agent/service/register     | {}                                  | needs a name
          agent/service/register     | {"Name":"x","Port":99999}           | port: is not between
          agent/service/register     | {"Name":"x","Check":{"Args":["true"],"Interval":"9s"}} | rgs
          agent/check/register       | {"Name":"q"}                        | request body:1:1
          agent/check/register       | {"Name":"q","TTL":"soon"}           | invalid duration
          agent/check/register       | {"Name":"q","TTL":"9s","Status":"bad"} | is not a status
          agent/check/update/tcp     | {"Status":"bad"}                    | Invalid check status
          agent/check/update/tcp     | {                                   | request body:1:
          catalog/register           | {                                   | request body:1:
          catalog/register           | {}                                  | must name its node
          catalog/register           | {"Node":"a"}                        | Must provide address
          catalog/register           | {"Node":7,"Address":"1.1.1.1"}      | Node: is a number
          catalog/register           | {"Node":"a","Address":"1","ID":"bad"} | is not a UUID
          catalog/register           | {"Node":"a","Address":"1","Service":{}} | needs a name
          catalog/register           | {"Node":"a","Address":"1","Service":{"ID":"x"}} | needs a name
          catalog/register           | {"Node":"a","Address":"1","Check":{"Name":"c","Status":"x"}} | is not a status
          catalog/register           | {"Node":"a","Address":"1","Check":{"Name":"c","ServiceID":"x"}} | not registered
          catalog/register           | {"Node":"a","Address":"1","Datacenter":"mars"} | No path to datacenter
          catalog/register           | {"Node":"a\\u0000b","Address":"1"}  | control character
          catalog/deregister         | {}                                  | must name its node
          catalog/deregister         | {"Node":"a","Datacenter":"mars"}    | No path to datacenter
          """)
  void bodiesAreRefused(String path, String body, String sentence) {
    assertStatus(400, api.put("/v1/" + path, body == null ? "" : body), sentence);
  }

  @Test
  void aCheckForAnUnknownServiceIsNotFound() {
    HttpResponse<String> response =
        api.put(
            "/v1/agent/check/register", "{\"Name\":\"q\",\"TTL\":\"9s\",\"ServiceID\":\"none\"}");
    assertStatus(404, response);
    assertEquals("ServiceID \"none\" does not exist", response.body());
  }

  @ParameterizedTest
  @ValueSource(strings = {"service", "check"})
  void deregisteringAnUnknownObjectSucceeds(String what) {
    HttpResponse<String> response = api.put("/v1/agent/" + what + "/deregister/none", "");
    assertStatus(200, response);
    assertEquals("", response.body());
  }

  /**
   * Clients of Consul compare the status and the whole body, and then register their service again.
   */
  @ParameterizedTest
  @ValueSource(strings = {"pass/none", "warn/none", "fail/none", "update/none", "pass/tcp"})
  void aReportWithoutATtlCheckIsRefusedAsInConsul(String report) {
    HttpResponse<String> response =
        api.put("/v1/agent/check/" + report, "{\"Status\":\"passing\"}");
    assertStatus(500, response);
    String id = report.substring(report.indexOf('/') + 1);
    assertEquals("CheckID \"" + id + "\" does not have associated TTL", response.body());
  }

  @Test
  void aPathThatIsNotPercentEncodedIsRefused() throws IOException {
    String answer =
        api.exchange("GET /v1/kv/50%zz HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n");
    assertTrue(answer.startsWith("HTTP/1.1 400 "), answer);
    assertContains(answer, "write a literal % as %25");
  }

  @Test
  void aNameThatIsTooLongIsRefused() {
    String name = "n".repeat(300);
    HttpResponse<String> response =
        api.put("/v1/catalog/register", "{\"Node\":\"" + name + "\",\"Address\":\"1.1.1.1\"}");
    assertStatus(400, response, "longer than 255");
  }

  @ParameterizedTest
  @CsvSource({
    "NO_LEADER, 500, No cluster leader",
    "BUSY, 500, cannot be handled now",
    "STORAGE_FULL, 507, injected by the test",
    "TOO_LARGE, 413, injected by the test",
    "INDETERMINATE, 500, may or may not"
  })
  void aFailedWriteIsAnsweredWithItsReason(CommandFailure.Kind kind, int status, String sentence) {
    try (RunningApi failing = new RunningApi()) {
      failing.catalog.failWith(kind);
      assertStatus(status, failing.put("/v1/kv/a", "1"), sentence);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          service/register                               | {"Name":"db","Port":80}
          check/register                                 | {"Name":"c","TTL":"9s"}
          service/deregister/web                         |
          check/deregister/ttl                           |
          maintenance?enable=true                        |
          maintenance?enable=false                       |
          service/maintenance/web?enable=true            |
          service/weight/web?enable=true&weight=0        |
          """)
  void changesOnAFullDiskAreAnsweredWithTheReason(String target, String body) {
    try (RunningApi full = new RunningApi()) {
      full.put("/v1/agent/service/register", "{\"Name\":\"web\"}");
      full.put("/v1/agent/check/register", "{\"Name\":\"ttl\",\"TTL\":\"9s\"}");
      full.local.fillDisk();
      HttpResponse<String> response = full.put("/v1/agent/" + target, body == null ? "" : body);
      assertStatus(507, response);
      assertEquals("in effect, but not stored", response.body());
    }
  }

  @Test
  void withoutALeaderOnlyStaleReadsAreAnswered() {
    try (RunningApi alone = new RunningApi()) {
      assertStatus(200, alone.get("/v1/catalog/nodes"));
      alone.catalog.lead("");
      for (String target : new String[] {"", "?consistent", "?index=1"}) {
        HttpResponse<String> refused = alone.get("/v1/catalog/nodes" + target);
        assertStatus(500, refused);
        assertEquals("No cluster leader", refused.body());
      }
      HttpResponse<String> stale = alone.get("/v1/catalog/nodes?stale");
      assertStatus(200, stale);
      assertEquals("false", stale.headers().firstValue("X-Consul-KnownLeader").orElse(""));
      assertEquals("\"\"", alone.get("/v1/status/leader").body());
    }
  }
}
