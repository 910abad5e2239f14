package io.discovery.api;

import static io.discovery.api.Responses.assertStatus;
import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The bodies that today's clients send to the catalog. Those of Go's client have the members that
 * its structs write when a program sets only what Terraform's provider and consul-esm set.
 */
class CatalogClientsTest {
  private static final String ID = "aaaaaaaa-0000-4000-8000-00000000000a";

  private static final String GO_SERVICE =
      """
      {"ID":"","Service":"web","Tags":null,"Meta":null,"Port":0,"Address":"",
       "Weights":{"Passing":0,"Warning":0},"EnableTagOverride":false}\
      """;

  /** With the name, the service's id and the URL as arguments. */
  private static final String GO_CHECK =
      """
      {"Node":"ext","CheckID":"","Name":"%s","Status":"","Notes":"","Output":"","ServiceID":"%s",
       "ServiceName":"","ServiceTags":null,"Type":"","ExposedPort":0,
       "Definition":{"Interval":"0s","Timeout":"0s","DeregisterCriticalServiceAfter":"0s",
         "HTTP":"%s","Header":null,"Method":"","Body":"","TLSServerName":"","TLSSkipVerify":false,
         "TCP":"","TCPUseTLS":false,"UDP":"","GRPC":"","OSService":"","GRPCUseTLS":false},
       "CreateIndex":0,"ModifyIndex":0}\
      """;

  @AutoClose private static final RunningApi api = new RunningApi();

  @BeforeEach
  void removeTheNode() {
    put(
        "catalog/deregister",
        "{\"Node\":\"ext\",\"Datacenter\":\"\",\"ServiceID\":\"\",\"CheckID\":\"\"}");
  }

  private static String put(String route, String body) {
    HttpResponse<String> response = api.put("/v1/" + route, body);
    assertStatus(200, response);
    return response
        .body()
        .replaceAll(",\"CreateIndex\":[1-9]\\d*,\"ModifyIndex\":\\d+", "")
        .strip();
  }

  private static void register(String members) {
    put("catalog/register", "{\"Node\":\"ext\",\"Address\":\"192.0.2.1\"," + members + "}");
  }

  private static List<String> stored(String route, String member) {
    return Pattern.compile("\"" + member + "\":(\\{[^}]*}|\"[^\"]*\")")
        .matcher(api.get("/v1/" + route + "/node/ext").body())
        .results()
        .map(each -> each.group(1).replace("\"", ""))
        .toList();
  }

  @Test
  void theZeroValuesOfGosClientMeanTheDefaults() {
    put(
        "catalog/register",
        """
        {"ID":"","Node":"ext","Address":"","TaggedAddresses":null,"NodeMeta":null,"Datacenter":"",
         "Service":%s,"Check":null,"Checks":[%s],"SkipNodeUpdate":true}\
        """
            .formatted(GO_SERVICE, GO_CHECK.formatted("alive", "web", "")));
    assertEquals(List.of("{Passing:1,Warning:1}"), stored("catalog", "Weights"));
    assertEquals(List.of("alive"), stored("health", "CheckID"));
    assertEquals(List.of("critical"), stored("health", "Status"));
    assertEquals(List.of("{}"), stored("health", "Definition"));
  }

  @Test
  void aWeightThatIsLeftOutIsZero() {
    register("\"Service\":{\"Service\":\"web\",\"Weights\":{\"Passing\":5}}");
    assertEquals(List.of("{Passing:5,Warning:0}"), stored("catalog", "Weights"));
  }

  @Test
  void aCheckOfDefaultValuesIsNoCheck() {
    register("\"Check\":{},\"Checks\":[" + GO_CHECK.formatted("", "", "") + "]");
    assertEquals(List.of("192.0.2.1"), stored("catalog", "Address"));
    assertEquals(List.of(), stored("health", "CheckID"));
  }

  @Test
  void aCheckWithoutIdAndNameGetsAnId() {
    register("\"Service\":" + GO_SERVICE + ",\"Check\":" + GO_CHECK.formatted("", "web", ""));
    assertEquals(List.of("service:web"), stored("health", "CheckID"));
    register("\"Checks\":[{\"Status\":\"passing\"},{\"ServiceID\":\"web\"}]");
    assertEquals(List.of("node:1", "service:web", "service:web:2"), stored("health", "CheckID"));
  }

  @Test
  void theSingleCheckWinsOverOneInTheList() {
    register("\"Check\":{\"Name\":\"c\",\"Notes\":\"one\"},\"Checks\":[{\"Name\":\"c\"}]");
    assertEquals(List.of("one"), stored("health", "Notes"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          "HTTP":"http://192.0.2.1","Interval":"10s"               | http
          "HTTP":"http://192.0.2.1"                                | ~~
          "TCP":"192.0.2.1:1","IntervalDuration":10000000000       | tcp
          "TCP":"192.0.2.1:1","Interval":"1s","TTL":"5s"           | ttl
          "UDP":"192.0.2.1:1","Interval":"1s"                      | udp
          "AliasService":"web"                                     | alias
          "ScriptArgs":["true"],"DockerContainerID":"f"            | script
          "ScriptArgs":["true"],"DockerContainerID":"f","Interval":1 | docker
          """)
  void theTypeOfARegisteredCheckFollowsFromItsDefinition(String definition, String type) {
    register("\"Check\":{\"CheckID\":\"c\",\"Definition\":{" + definition + "}}");
    assertEquals(List.of(type), stored("health", "Type"));
    assertEquals(List.of(""), stored("health", "Name"));
  }

  @Test
  void theResultsOfATransactionAreThoseOfConsul() {
    String results =
        put(
            "txn",
            """
            [{"KV":null,"Node":{"Verb":"set","Node":{"ID":"","Node":"ext","Address":"","Datacenter":"",
               "TaggedAddresses":null,"Meta":null,"CreateIndex":0,"ModifyIndex":0}},"Service":null,"Check":null},
             {"KV":null,"Node":null,"Service":null,"Check":null},
             {"Service":{"Verb":"set","Node":"ext","Service":%s}},
             {"Check":{"Verb":"set","Check":{"Node":"ext","CheckID":"c","ServiceID":"web","Type":"tcp",
               "Definition":{"TCP":"192.0.2.1:80","Interval":"10s"}}}}]\
            """
                .formatted(GO_SERVICE));
    assertEquals(
        """
        {"Results":[{"Node":{"ID":"","Node":"ext","Address":"","Datacenter":"home",\
        "TaggedAddresses":null,"Meta":null}},\
        {"Service":{"ID":"web","Service":"web","Tags":null,"Address":"","Meta":null,"Port":0,\
        "Weights":{"Passing":1,"Warning":1},"EnableTagOverride":false,\
        "Proxy":{"MeshGateway":{},"Expose":{}},"Connect":{}}},\
        {"Check":{"Node":"ext","CheckID":"c","Name":"","Status":"critical","Notes":"","Output":"",\
        "ServiceID":"web","ServiceName":"web","ServiceTags":null,"Type":"",\
        "Definition":{"Interval":"10s","TCP":"192.0.2.1:80"}}}],"Errors":null}\
        """,
        results);
  }

  @Test
  void aNodeIsReadByItsId() {
    String get = "[{\"Node\":{\"Verb\":\"get\",\"Node\":{\"ID\":\"" + ID + "\"}}}]";
    assertStatus(409, api.put("/v1/txn", get));
    register("\"ID\":\"" + ID + "\"");
    assertTrue(put("txn", get).contains("\"Node\":\"ext\""));
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"aGk=\"", "\"aG\\r\\nk=\\n\"", "[104,105]"})
  void getOrEmptyReadsAValueOrAnEmptyKey(String value) {
    String results =
        put(
            "txn",
            """
            [{"KV":{"Verb":"set","Key":"k","Value":%s,"Flags":"7","Index":0,"Session":""}},
             {"KV":{"Verb":"get-or-empty","Key":"k"}}, {"KV":{"Verb":"get-or-empty","Key":"none"}}]\
            """
                .formatted(value));
    String expected =
        """
        {"KV":{"LockIndex":0,"Key":"k","Flags":7,"Value":"aGk="}},\
        {"KV":{"LockIndex":0,"Key":"none","Flags":0,"Value":null,"CreateIndex":0,"ModifyIndex":0}}]\
        """;
    assertContains(results, expected);
  }

  @Test
  void aTransactionHasUpTo128Operations() {
    String get = "{\"KV\":{\"Verb\":\"get-or-empty\",\"Key\":\"none\"}}";
    HttpResponse<String> most = api.put("/v1/txn", Collections.nCopies(128, get).toString());
    assertStatus(200, most);
    assertEquals("true", most.headers().firstValue("X-Consul-KnownLeader").orElse(""));
    HttpResponse<String> more = api.put("/v1/txn", Collections.nCopies(129, get).toString());
    assertStatus(413, more);
    assertEquals("Transaction contains too many operations (129 > 128)", more.body());
  }

  @Test
  void anInvalidOperationPreventsTheOthers() {
    HttpResponse<String> refused =
        api.put(
            "/v1/txn", "[{\"KV\":{\"Verb\":\"set\",\"Key\":\"not\"}},{\"KV\":{\"Verb\":\"get\"}}]");
    assertStatus(409, refused, "\"OpIndex\":1,\"What\":\"Must provide key");
    assertStatus(404, api.get("/v1/kv/not"));
  }

  @Test
  void nullIsAnEmptyBody() {
    assertTrue(put("txn", "null").startsWith("{\"Results\":[],\"Errors\":null"));
    assertTrue(put("session/create", "null").startsWith("{\"ID\":"));
  }

  @Test
  void aSessionTakesTheZeroValuesOfItsMembers() {
    register("\"Check\":{\"Name\":\"c\",\"Status\":\"passing\"}");
    put(
        "session/create",
        """
        {"CreateIndex":0,"ID":"","Name":"","Node":"ext","LockDelay":0,"Behavior":"","TTL":"",
         "Checks":null,"NodeChecks":null,"ServiceChecks":[{"ID":"c","Namespace":"default"}]}\
        """);
    String session = api.get("/v1/session/node/ext").body();
    assertContains(
        session, "\"LockDelay\":0,\"Behavior\":\"release\",\"TTL\":\"\",\"NodeChecks\":[]");
  }

  @Test
  void theSeparatorOfKeysHasASecondSpelling() {
    put("kv/tree/a/b", "");
    assertEquals("[\"tree/a/\"]", api.get("/v1/kv/tree/?keys&seperator=/").body().strip());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "catalog/register",
        "txn",
        "session/create",
        "agent/service/register",
        "agent/check/register"
      })
  void theRemedyForInvalidJsonFitsARequest(String route) {
    for (String cutOff : List.of("{\"Node\": \"a", "{\"Node\": \"a\",", "{\"Node\":")) {
      String error = api.put("/v1/" + route, cutOff).body();
      assertContains(error, "the text ends in the middle of", "send the whole body");
    }
    for (String invalid : List.of(" ", "{\"a\": \0}", "name = web", "{ # why\n}")) {
      HttpResponse<String> refused = api.put("/v1/" + route, invalid);
      assertStatus(400, refused);
      assertFalse(refused.body().matches("(?s).*(file|notes|write an object).*"), refused.body());
    }
  }

  @Test
  void outputThatIsNotUtf8IsStoredWithReplacementCharacters() throws IOException {
    String body =
        "{\"Node\":\"ext\",\"Address\":\"192.0.2.1\",\"Check\":{\"Name\":\"c\",\"Output\":\"90"
            + " °C\"}}";
    String head =
        "PUT /v1/catalog/register HTTP/1.0\r\nContent-Length: " + body.length() + "\r\n\r\n";
    try (Socket socket = api.connect()) {
      socket.getOutputStream().write((head + body).getBytes(StandardCharsets.ISO_8859_1));
      String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertContains(answer, " 200 ");
    }
    assertEquals(List.of("90 \uFFFDC"), stored("health", "Output"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          "Ports":[{"Name":"a","Port":90},{"Port":80,"Default":true}] | 200 | "Port":80
          "Port":70,"Ports":[{"Port":80,"Default":true}]              | 200 | "Port":70
          "Weights":{"Warning":5}                                     | 200 | "Passing":1,"Warning":5
          "Port":70,"Check":{"TTL":"","Interval":0},"Checks":[]       | 200 | "Port":70
          "Check":{"Status":"critical"}                               | 400 | ServiceID
          "Checks":[{"TTL":"5s"}]                                     | 400 | ServiceID
          "Port":70,"Ports":null,"Namespace":"default","PeerName":""  | 200 | "Port":70
          "Ports":[{"Name":"a","Port":90}]                            | 400 | 0 default ports
          "Namespace":"team"                                          | 400 | Namespace
          "Partition":"team"                                          | 400 | Partition
          "PeerName":"other"                                          | 400 | PeerName
          """)
  void aFieldThatDecidesTheAnswerIsUsedOrRefused(String members, int status, String expected) {
    register("\"Check\":null");
    Map.of(
            "catalog/register", "{\"SkipNodeUpdate\":true,%s}",
            "txn", "[{\"Service\":{\"Verb\":\"set\",%s}}]")
        .forEach((route, body) -> {
          String name = route.substring(0, 3);
          String service =
              "\"Node\":\"ext\",\"Service\":{\"Service\":\"%s\",%s}".formatted(name, members);
          var answer = api.put("/v1/" + route, body.formatted(service));
          assertStatus(status, answer);
          String shown = (status == 200 ? api.get("/v1/health/service/" + name) : answer).body();
          assertContains(shown, expected);
        });
  }

  @Test
  void aRemovalInAnotherNamespaceIsRefused() {
    String node = "{\"Node\":\"ext\",\"Namespace\":\"team\"}";
    assertStatus(400, api.put("/v1/catalog/deregister", node));
    String key = "[{\"KV\":{\"Verb\":\"delete\",\"Key\":\"a\",\"Namespace\":\"team\"}}]";
    assertStatus(400, api.put("/v1/txn", key));
  }
}
