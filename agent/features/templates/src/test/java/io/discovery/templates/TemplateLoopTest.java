package io.discovery.templates;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.api.FeatureAgent;
import io.discovery.api.json.Json;
import io.discovery.backend.forwarding.ForwardedRequest;
import io.discovery.backend.forwarding.ForwardedResponse;
import io.discovery.backend.forwarding.ResponsePart;
import io.discovery.catalog.registry.InstanceKey;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * When files are rendered, and when they count as stuck, in virtual time. The test answers the
 * queries in place of a server, and writes the statuses in place of the root helper.
 */
@Timeout(120)
class TemplateLoopTest {
  private static final String RELOAD = ", 'reload': ['systemctl', 'reload', 'nginx']";

  private record Query(String target, CompletableFuture<ForwardedResponse> answer) {}

  @AutoClose private final FeatureAgent agent;
  @AutoClose private final ServerSocketChannel socket;
  private final SteppedScheduler time = new SteppedScheduler();
  private final List<Query> queries = new ArrayList<>();
  private final Helper helper;
  private final TemplateLoop loop;
  private final Template web = pool("web", RELOAD);
  private long index = 1;

  TemplateLoopTest(@TempDir Path data) throws IOException {
    agent = new FeatureAgent(new TemplatesFeature(), data);
    helper =
        new Helper(
            data.resolve("rendered"),
            Files.createDirectory(data.resolve("state")),
            data.resolve("socket"));
    socket = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    socket.bind(UnixDomainSocketAddress.of(helper.socket())).configureBlocking(false);
    loop = new TemplateLoop(agent.parts(), this::ask, helper, _ -> new CompletableFuture<>(), time);
  }

  private CompletableFuture<ForwardedResponse> ask(ForwardedRequest request) {
    Query query = new Query(request.target(), new CompletableFuture<>());
    queries.add(query);
    return query.answer();
  }

  private static Template pool(String service, String more) {
    return Declarations.template(
        "'path': '/etc/%s', 'service': '%1$s', 'content': '{{#instances}}{{node}};{{/instances}}'"
                .formatted(service)
            + more);
  }

  private void declare(Template... templates) {
    loop.use(List.of(templates));
    pass(0);
  }

  private void pass(double seconds) {
    time.pass(Duration.ofMillis(Math.round(seconds * 1000)));
  }

  private List<Query> open() {
    return queries.stream().filter(each -> !each.answer().isDone()).toList();
  }

  /** Answers the open query whose URL has that word. */
  private void respond(String word, int status, byte[] body) {
    Query query =
        open().stream().filter(it -> it.target().contains(word)).findFirst().orElseThrow();
    query.answer().complete(new ForwardedResponse(status, List.of(), ResponsePart.of(body), ""));
    pass(0);
  }

  private void answer(String word, String source, String... nodes) {
    List<Source.Member> members =
        Stream.of(nodes)
            .map(it -> new Source.Member(it, "", "", "::1", 80, 1, List.of(), Map.of(), Map.of()))
            .toList();
    Source.Found found = new Source.Found(members, List.of(), "");
    respond(word, 200, Json.write(new Source.Answer(++index, Map.of(source, found))));
  }

  private void instances(String service, String... nodes) {
    answer(service, Template.INSTANCES, nodes);
  }

  private void refuse(int status, String why) {
    respond("web", status, why.getBytes(StandardCharsets.UTF_8));
  }

  /** The content that the helper would get. */
  private Optional<String> content(Template of) throws IOException {
    Path file = helper.rendered().resolve(of.id());
    return Files.exists(file) ? Optional.of(Files.readString(file)) : Optional.empty();
  }

  private void helperReports(String problem) throws IOException {
    Files.writeString(
        helper.state().resolve(web.id() + ".status"),
        Template.digest(content(web).orElseThrow()) + "\n" + problem);
    pass(0.25);
  }

  /** How often the helper was woken since the last call. */
  private int wakeups() throws IOException {
    int count = 0;
    for (SocketChannel each = socket.accept(); each != null; each = socket.accept()) {
      each.close();
      count++;
    }
    return count;
  }

  private String problem() {
    return loop.states().getFirst().problem();
  }

  private void assertStuck(String why) {
    assertTrue(problem().contains(why), () -> "the problem is \"" + problem() + "\"");
  }

  private void aGoodFile() throws IOException {
    declare(web);
    instances("web", "a");
    helperReports("");
    pass(5);
    var _ = wakeups();
  }

  @Test
  void nothingIsWrittenBeforeTheFirstAnswer_andSilenceCountsAfterFifteenSeconds()
      throws IOException {
    declare(web);
    pass(14);
    assertEquals("", problem());
    pass(2);
    assertStuck("the catalog cannot be read");
    assertEquals(Optional.empty(), content(web));
    instances("web", "a");
    assertEquals(Optional.of("a;"), content(web));
    helperReports("");
    assertEquals("", problem());
  }

  @Test
  void aSingleChangeIsWrittenAtOnce_andFurtherOnesAfterTheInterval() throws IOException {
    aGoodFile();
    instances("web", "a", "b");
    assertEquals(Optional.of("a;b;"), content(web));
    assertEquals(1, wakeups());
    instances("web", "b");
    instances("web", "b", "c");
    pass(2.9);
    assertEquals(Optional.of("a;b;"), content(web));
    pass(0.1);
    assertEquals(Optional.of("b;c;"), content(web));
  }

  @Test
  void anAnswerThatChangesNothingWakesNoHelper_andTheNextQueryBlocks() throws IOException {
    aGoodFile();
    instances("web", "a");
    assertEquals(0, wakeups());
    assertEquals(1, open().size());
    assertTrue(open().getFirst().target().endsWith("&index=" + index), open()::toString);
  }

  @Test
  void filesWithOneReloadCommandShareTheInterval() throws IOException {
    Template shop = pool("shop", RELOAD);
    Template db = pool("db", ", 'reload': ['systemctl', 'reload', 'pgbouncer']");
    declare(web, shop, db);
    instances("web", "a");
    instances("shop", "b");
    instances("db", "c");
    assertEquals(Optional.empty(), content(shop));
    assertEquals(Optional.of("c;"), content(db));
    pass(3);
    assertEquals(Optional.of("b;"), content(shop));
  }

  @Test
  void withTooFewInstancesTheLastGoodFileStays() throws IOException {
    aGoodFile();
    instances("web");
    assertStuck("web has 0 healthy instances, fewer than min_instances (1)");
    assertEquals(Optional.of("a;"), content(web));
    instances("web", "b");
    assertEquals("", problem());
    assertEquals(Optional.of("b;"), content(web));
  }

  @Test
  void aContentThatWaitsForTheIntervalIsDroppedWhenItIsOutdated() throws IOException {
    aGoodFile();
    instances("web", "a", "b");
    instances("web", "b");
    instances("web", "a", "b");
    pass(10);
    assertEquals(Optional.of("a;b;"), content(web));
  }

  @Test
  void anElectionMakesNoFileStuck() throws IOException {
    aGoodFile();
    refuse(500, "No cluster leader");
    assertEquals(List.of(), open(), "the request is repeated after a pause");
    pass(5);
    assertEquals("", problem());
    instances("web", "a");
    pass(30);
    assertEquals("", problem());
  }

  /** Otherwise its check would pass, and the incident would be resolved and opened again. */
  @Test
  void aStuckFileStaysStuckDuringAnElection() throws IOException {
    aGoodFile();
    instances("web");
    refuse(500, "No cluster leader");
    assertStuck("fewer than min_instances");
    pass(16);
    assertStuck("No cluster leader");
    instances("web", "a");
    assertEquals("", problem());
  }

  @Test
  void anInstanceThatIsLeftOutIsStillNamedDuringAnElection() {
    declare(Declarations.template("'path': '/etc/hosts', 'service': 'web', 'format': 'hosts'"));
    instances("web", "a", "no host");
    refuse(500, "No cluster leader");
    assertEquals(1, loop.states().getFirst().omitted().size());
  }

  @ParameterizedTest
  @CsvSource({
    "403, Permission denied",
    "404, a server runs a version of discovery that does not support templates"
  })
  void aLastingRefusalIsNamed_andTheFileStays(int status, String shown) throws IOException {
    aGoodFile();
    refuse(status, "Permission denied");
    pass(16);
    assertStuck(shown);
    assertEquals(Optional.of("a;"), content(web));
  }

  @Test
  void aTemplateWaitsForTheAnswersOfAllItsDatacenters() throws IOException {
    Template both =
        Declarations.template(
            "'path': '/etc/both', 'service': 'web', 'content':"
                + " '{{#instances}}{{node}}{{/instances}} {{#far}}{{node}}{{/far}}', 'data':"
                + " {'far': {'service': 'db', 'datacenter': 'paris'}}");
    declare(both);
    instances("web", "a");
    assertEquals(Optional.empty(), content(both));
    answer("&dc=paris", "far", "p");
    assertEquals(Optional.of("a p"), content(both));
  }

  @Test
  void aQueryFailsOverWhileItsDatacenterIsEmpty_andKeepsWhatItLastRead() throws IOException {
    Template query =
        Declarations.template(
            "'path': '/etc/q', 'query': 'near', 'failover': true, 'interval': '0s', 'content':"
                + " '{{#instances}}{{node}}{{/instances}}'");
    Source.Selector there =
        new Source.Selector(Source.Kind.SERVICE, "web", List.of(), "", true, false, List.of());
    Source.Found empty =
        new Source.Found(
            List.of(),
            List.of(),
            "",
            List.of(),
            new Source.Failover(List.of("oslo", "rome"), false, there, Map.of(), Map.of()));
    declare(query);
    respond("near", 200, Json.write(new Source.Answer(++index, Map.of(Template.INSTANCES, empty))));
    respond("dc=oslo", 500, "No path".getBytes(StandardCharsets.UTF_8));
    instances("dc=rome", "r");
    respond("dc=rome", 500, "No leader".getBytes(StandardCharsets.UTF_8));

    assertEquals(Optional.of("r"), content(query));
    assertEquals("", problem());
    assertEquals(2, loop.states().getFirst().omitted().size());

    pass(2);
    instances("dc=oslo", "o");
    assertEquals(Optional.of("o"), content(query));
    respond("dc=oslo", 500, "No path".getBytes(StandardCharsets.UTF_8));
    instances("dc=rome", "r");
    assertEquals(Optional.of("r"), content(query));

    instances("near", "a");
    pass(5);
    assertEquals(Optional.of("a"), content(query));
    assertEquals(1, open().size());
  }

  @Test
  void aHelperThatWritesNothingCountsAfterFifteenSeconds() {
    declare(web);
    instances("web", "a");
    pass(14);
    assertEquals("", problem());
    pass(2);
    assertStuck("journalctl -u discovery-templates");
  }

  @Test
  void aFailedCommandIsNamedWithoutItsOutput_untilTheHelperSucceeds() throws IOException {
    aGoodFile();
    instances("web", "b");
    helperReports("validate_cmd has failed with status 1: password s3cr3t\nwith status 2: s3cr3t");
    assertStuck("with status 1; its output is in " + helper.state().resolve(web.id() + ".status"));
    assertFalse(problem().contains("s3cr3t"), this::problem);
    instances("web", "c");
    pass(5);
    assertStuck("with status 1");
    helperReports("");
    assertEquals("", problem());
  }

  @Test
  void aFailedReloadIsRepeatedSoon_andThenOnceAMinute() throws IOException {
    aGoodFile();
    instances("web", "b");
    helperReports("reload has failed with status 1: ");
    var _ = wakeups();
    pass(5);
    assertNotEquals(0, wakeups());
    pass(120);
    var _ = wakeups();
    for (int minute = 0; minute < 3; minute++) {
      pass(60);
      assertEquals(1, wakeups());
    }
  }

  @Test
  void theHelperRunsWithinAMinuteAndAHalf_toUndoChangesByHand() throws IOException {
    aGoodFile();
    for (int round = 0; round < 3; round++) {
      pass(90);
      assertNotEquals(0, wakeups());
    }
  }

  @Test
  void aContentThatCannotBeStoredIsStuck_andIsStoredLater() throws IOException {
    Files.createFile(helper.rendered());
    declare(web);
    instances("web", "a");
    assertStuck(helper.rendered().toString());
    Files.delete(helper.rendered());
    pass(60);
    assertEquals(Optional.of("a;"), content(web));
  }

  @Test
  void aRemovedTemplateLosesItsContentAndItsQuery_andOtherFilesStay() throws IOException {
    aGoodFile();
    Path other = Files.createFile(helper.rendered().resolve("notes"));
    declare();
    assertEquals(Optional.empty(), content(web));
    assertTrue(Files.exists(other));
    assertEquals(List.of(), open());
    assertEquals(1, wakeups());
    pass(600);
    assertEquals(0, wakeups());
  }

  @Test
  void anInstanceIsInUseUntilAFileWithoutItIsReloaded() throws IOException {
    List<InstanceKey> first = List.of(new InstanceKey("a", ""));
    aGoodFile();
    instances("web", "b");
    helperReports("reload has failed");
    assertEquals(List.of("/etc/web"), loop.poolsWith("dc1", first));
    helperReports("");
    assertEquals(List.of(), loop.poolsWith("dc1", first));
  }

  @Test
  void aFileThatPuppetPausesIsStuckOnlyAfterTenMinutes() throws IOException {
    aGoodFile();
    Files.writeString(helper.state().resolve(web.id() + ".status"), "paused\n\n");
    instances("web", "b");
    pass(590);
    assertEquals("", problem());
    pass(20);
    assertStuck("a Puppet run");
  }
}
