package io.discovery.acceptance.differential;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.discovery.acceptance.Command;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.differential.Peers.Peer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** The ten differences with which docs/reference/consul-differences.md begins, in their order. */
class CommonDifferencesTest {
  private static final String REGISTER = "/v1/agent/service/register";

  private static Peers peers;

  private interface Observation {
    Object of(Peer peer) throws IOException;
  }

  @BeforeAll
  static void start() throws IOException {
    peers = new Peers("{}");
  }

  @AfterAll
  static void stop() {
    peers.close();
  }

  @AfterEach
  void removeFiles() throws IOException {
    for (Peer peer : peers.both()) {
      try (Stream<Path> files = Files.list(peer.directory().resolve("conf.d"))) {
        for (Path file : files.toList()) {
          Files.delete(file);
        }
      }
    }
  }

  @Test
  void aNewFileNeedsNoReload() throws IOException {
    for (Peer peer : peers.both()) {
      declare(peer, "new", "");
    }
    Eventually.awaitTrue("the service is registered", () -> has(peers.ours(), "new"));
    assertFalse(has(peers.consul(), "new"));
  }

  @Test
  void anInvalidFileDoesNotBlockTheOthers() throws IOException {
    assertAnswers(
        List.of(500, false),
        List.of(500, true),
        peer -> {
          declare(peer, "bad", ", \"prot\": 80");
          declare(peer, "good", "");
          return List.of(reload(peer), has(peer, "good"));
        });
  }

  @Test
  void aScriptCheckInAFileNeedsNoSetting() throws IOException {
    assertAnswers(
        false,
        true,
        peer -> {
          declare(peer, "script", ", \"check\": {\"args\": [\"/bin/true\"], \"interval\": \"1m\"}");
          return reload(peer) == 200 && has(peer, "script");
        });
  }

  @Test
  void anOrdinaryUserMayNotWrite() throws IOException {
    assumeTrue(System.getProperty("user.name").equals("root"), "runuser needs root");
    String put = "runuser -u nobody -- curl -s -o /dev/null -w '%{http_code}' -X PUT -d 1 \"$0\"";
    assertAnswers(
        "200",
        "403",
        peer -> Command.of("sh", "-c", put, "127.0.0.1:" + peer.httpPort() + "/v1/kv/a").text());
  }

  @Test
  void aRequestCannotReplaceTheServiceOfAFile() throws IOException {
    assertAnswers(
        200,
        400,
        peer -> {
          declare(peer, "owned", "");
          assertEquals(200, reload(peer));
          return peer.http().put(REGISTER, "{\"Name\": \"owned\"}").status();
        });
  }

  @Test
  void aValueThatCannotWorkIsRefused() throws IOException {
    String service = "{\"Name\": \"far\", \"Port\": 70000}";
    assertAnswers(200, 400, peer -> peer.http().put(REGISTER, service).status());
  }

  @Test
  void aMistakeOfTheClientIsNoErrorOfTheServer() throws IOException {
    assertAnswers(500, 400, peer -> peer.http().put("/v1/kv/a?cas=abc", "1").status());
  }

  @Test
  void aDatagramHasAllInstancesThatFit() throws IOException {
    for (Peer peer : peers.both()) {
      for (int i = 1; i <= 5; i++) {
        String instance =
            """
            {"Node": "n%1$d", "Address": "192.0.2.%1$d", "Service": {"Service": "five"}}\
            """
                .formatted(i);
        peer.http().put("/v1/catalog/register", instance).requireSuccess();
      }
    }
    assertAnswers(3, 5, peer -> addresses(peer, "five").size());
  }

  @Test
  void resolversMayCacheAnAnswerForASecond() throws IOException {
    for (Peer peer : peers.both()) {
      Eventually.awaitTrue("the server is answered", () -> !addresses(peer, "consul").isEmpty());
    }
    assertAnswers(0L, 1L, peer -> addresses(peer, "consul").getFirst().getTTL());
  }

  @Test
  void aServiceOfTheMeshIsRefused() throws IOException {
    String service = "{\"Name\": \"mesh\", \"Port\": 80, \"Connect\": {\"Native\": true}}";
    assertAnswers(200, 400, peer -> peer.http().put(REGISTER, service).status());
  }

  private static void assertAnswers(Object consul, Object ours, Observation observation)
      throws IOException {
    assertEquals(consul, observation.of(peers.consul()), "Consul");
    assertEquals(ours, observation.of(peers.ours()), "discovery");
  }

  private static void declare(Peer peer, String name, String members) throws IOException {
    String text = "{\"service\": {\"name\": \"%s\"%s}}".formatted(name, members);
    Files.move(
        Files.writeString(peer.directory().resolve(name), text),
        peer.directory().resolve("conf.d/" + name + ".json"),
        StandardCopyOption.ATOMIC_MOVE);
  }

  private static int reload(Peer peer) throws IOException {
    return peer.http().put("/v1/agent/reload", "").status();
  }

  private static boolean has(Peer peer, String service) throws IOException {
    return peer.http().get("/v1/agent/service/" + service).status() == 200;
  }

  private static List<Record> addresses(Peer peer, String service) throws IOException {
    Name name = Name.fromString(service + ".service.consul.");
    Message query = Message.newQuery(Record.newRecord(name, Type.A, DClass.IN));
    return new DnsExchange(peer.dnsPort(), query).overUdp().getSection(Section.ANSWER);
  }
}
