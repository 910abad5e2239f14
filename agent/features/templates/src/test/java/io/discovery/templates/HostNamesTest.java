package io.discovery.templates;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.discovery.api.FeatureAgent;
import io.discovery.api.json.Json;
import io.discovery.backend.forwarding.ForwardedRequest;
import io.discovery.backend.forwarding.ForwardedResponse;
import io.discovery.backend.forwarding.ResponsePart;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A file for HAProxy whose member has a host name, beside a resolver that the test answers. */
@Timeout(120)
class HostNamesTest {
  @AutoClose private final FeatureAgent agent;
  private final SteppedScheduler time = new SteppedScheduler();
  private final Template pool =
      Declarations.template(
          "'path': '/etc/pool', 'service': 'web', 'format': 'haproxy_backend', 'interval': '0s'");
  private final Helper helper;
  private TemplateLoop loop;
  private final Path file;
  private CompletableFuture<ForwardedResponse> query = new CompletableFuture<>();
  private CompletableFuture<List<InetAddress>> lookup = new CompletableFuture<>();

  HostNamesTest(@TempDir Path data) throws IOException {
    agent = new FeatureAgent(new TemplatesFeature(), data);
    helper = new Helper(data.resolve("rendered"), data, data.resolve("socket"));
    file = helper.rendered().resolve(pool.id());
    start();
  }

  private void start() {
    loop = new TemplateLoop(agent.parts(), this::ask, helper, this::resolve, time);
    loop.use(List.of(pool));
    pass(0);
  }

  private CompletableFuture<ForwardedResponse> ask(ForwardedRequest unused) {
    query = new CompletableFuture<>();
    return query;
  }

  private CompletableFuture<List<InetAddress>> resolve(String unused) {
    lookup = new CompletableFuture<>();
    return lookup;
  }

  private void pass(int seconds) {
    time.pass(Duration.ofSeconds(seconds));
  }

  private void members(String... addresses) {
    List<Source.Member> members =
        Stream.of(addresses)
            .map(it -> new Source.Member("n", it, "web", it, 80, 1, List.of(), Map.of(), Map.of()))
            .toList();
    byte[] body =
        Json.write(
            new Source.Answer(
                1, Map.of(Template.INSTANCES, new Source.Found(members, List.of(), ""))));
    query.complete(new ForwardedResponse(200, List.of(), ResponsePart.of(body), ""));
    pass(0);
  }

  private void resolverAnswers(String... addresses) {
    lookup.complete(Stream.of(addresses).map(InetAddress::ofLiteral).toList());
    pass(0);
  }

  private void assertFileHas(String text) throws IOException {
    assertContains(Files.readString(file), text);
  }

  @Test
  void aNewMemberWhoseResolverIsSilentDelaysTheOthersOnce_byASecond() throws IOException {
    members("192.0.2.1");
    members("db.lan", "192.0.2.2");
    assertFileHas("192.0.2.1");
    pass(1);
    assertFileHas("db.lan:80 weight 1 init-addr none");
    assertEquals(
        List.of("n/db.lan is down in HAProxy, because this machine gets no DNS answer for db.lan"),
        loop.states().getFirst().omitted());
    members("db.lan", "192.0.2.3");
    assertFileHas("192.0.2.3");
  }

  @Test
  void aMemberKeepsItsLastAddressUntilTheResolverHasBeenPromptForTenMinutes() throws IOException {
    members("db.lan");
    resolverAnswers("192.0.2.7");
    assertFileHas("init-addr libc,none");
    pass(10);
    lookup.completeExceptionally(new UnknownHostException());
    pass(10);
    resolverAnswers("192.0.2.8", "192.0.2.7");
    assertFileHas("init-addr 192.0.2.7");
    for (int i = 0; i < 1_210; i++) {
      time.pass(Duration.ofMillis(500));
      resolverAnswers("192.0.2.7");
    }
    assertFileHas("init-addr libc,none");
  }

  @Test
  void theFileOfAnEarlierProcessStaysUntilASlowResolverHasAnswered() throws IOException {
    members("db.lan");
    pass(5);
    assertFalse(Files.exists(file));
    resolverAnswers("192.0.2.7");
    assertFileHas("init-addr 192.0.2.7");
  }

  @Test
  void anAddressOutlastsADrainAndARestart() throws IOException {
    members("db.lan");
    resolverAnswers("192.0.2.7");
    members("192.0.2.1");
    members("db.lan");
    pass(1);
    assertFileHas("init-addr 192.0.2.7");
    loop.close();
    Files.delete(file);
    start();
    members("db.lan");
    pass(31);
    assertFileHas("init-addr 192.0.2.7");
  }
}
