package io.discovery.templates;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.api.FeatureAgent;
import io.discovery.api.json.Json;
import io.discovery.backend.forwarding.ForwardedRequest;
import io.discovery.backend.forwarding.ForwardedResponse;
import io.discovery.backend.forwarding.ResponsePart;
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
import org.junit.jupiter.api.Timeout;

/**
 * A {@link TemplateLoop} in virtual time. A test answers the queries in place of a server, and
 * writes the statuses in place of the root helper.
 */
@Timeout(120)
abstract class LoopFixture {
  static final String RELOAD = ", 'reload': ['systemctl', 'reload', 'nginx']";

  record Query(String target, CompletableFuture<ForwardedResponse> answer) {}

  @AutoClose final FeatureAgent agent;
  @AutoClose final ServerSocketChannel socket;
  final SteppedScheduler time = new SteppedScheduler();
  final List<Query> queries = new ArrayList<>();
  final Helper helper;
  TemplateLoop loop;
  final Template web = pool("web", RELOAD);
  long index = 1;

  LoopFixture(Path data) throws IOException {
    agent = new FeatureAgent(new TemplatesFeature(), data);
    helper =
        new Helper(
            data.resolve("rendered"),
            Files.createDirectory(data.resolve("state")),
            data.resolve("socket"));
    socket = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    socket.bind(UnixDomainSocketAddress.of(helper.socket())).configureBlocking(false);
    loop = started();
  }

  private TemplateLoop started() {
    return new TemplateLoop(agent.parts(), this::ask, helper, _ -> new CompletableFuture<>(), time);
  }

  void restart() {
    loop.close();
    queries.clear();
    loop = started();
  }

  private CompletableFuture<ForwardedResponse> ask(ForwardedRequest request) {
    Query query = new Query(request.target(), new CompletableFuture<>());
    queries.add(query);
    return query.answer();
  }

  static Template pool(String service, String more) {
    return Declarations.template(
        "'path': '/etc/%s', 'service': '%1$s', 'content': '{{#instances}}{{node}};{{/instances}}'"
                .formatted(service)
            + more);
  }

  void declare(Template... templates) {
    loop.use(List.of(templates));
    pass(0);
  }

  void pass(double seconds) {
    time.pass(Duration.ofMillis(Math.round(seconds * 1000)));
  }

  List<Query> open() {
    return queries.stream().filter(each -> !each.answer().isDone()).toList();
  }

  /** Answers the open query whose URL has that word. */
  void respond(String word, int status, byte[] body) {
    Query query =
        open().stream().filter(it -> it.target().contains(word)).findFirst().orElseThrow();
    query.answer().complete(new ForwardedResponse(status, List.of(), ResponsePart.of(body), ""));
    pass(0);
  }

  void answer(String word, String source, String... nodes) {
    List<Source.Member> members =
        Stream.of(nodes)
            .map(it ->
                new Source.Member(
                    it, "", "", "::1", 80, 1, List.of(), Map.of(), Map.of(), "::1", "passing",
                    "dc1"))
            .toList();
    Source.Found found = new Source.Found(members, List.of(), "");
    respond(word, 200, Json.write(new Source.Answer(++index, Map.of(source, found))));
  }

  void instances(String service, String... nodes) {
    answer(service, Template.INSTANCES, nodes);
  }

  void refuse(int status, String why) {
    respond("web", status, why.getBytes(StandardCharsets.UTF_8));
  }

  /** The content that the helper would get. */
  Optional<String> content(Template of) throws IOException {
    Path file = helper.rendered().resolve(of.id());
    return Files.exists(file) ? Optional.of(Files.readString(file)) : Optional.empty();
  }

  void helperReports(String problem) throws IOException {
    Files.writeString(
        helper.state().resolve(web.id() + ".status"),
        Template.digest(content(web).orElseThrow()) + "\n" + problem);
    pass(0.25);
  }

  /** How often the helper was woken since the last call. */
  int wakeups() throws IOException {
    int count = 0;
    for (SocketChannel each = socket.accept(); each != null; each = socket.accept()) {
      each.close();
      count++;
    }
    return count;
  }

  String problem() {
    return loop.states().getFirst().problem();
  }

  void assertStuck(String why) {
    assertTrue(problem().contains(why), () -> "the problem is \"" + problem() + "\"");
  }

  void aGoodFile() throws IOException {
    declare(web);
    instances("web", "a");
    helperReports("");
    pass(5);
    var _ = wakeups();
  }

  /** The query "near" finds no instance here, and names these datacenters. */
  void respondWithFailover(String... datacenters) {
    Source.Selector there =
        new Source.Selector(
            Source.Kind.SERVICE, "web", List.of(), "", true, false, List.of(), false);
    var failover = new Source.Failover(List.of(datacenters), false, there, Map.of(), Map.of());
    Source.Found empty = new Source.Found(List.of(), List.of(), "", List.of(), failover);
    respond("near", 200, Json.write(new Source.Answer(++index, Map.of(Template.INSTANCES, empty))));
  }
}
