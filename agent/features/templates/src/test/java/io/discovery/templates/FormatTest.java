package io.discovery.templates;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.api.json.Json;
import io.discovery.templates.Source.Found;
import io.discovery.templates.Source.Member;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules of single formats; {@link RenderingTest} has those that all share. */
class FormatTest {
  private static Member member(String node, String id, String address, int port, int weight) {
    return new Member(node, id, "web", address, port, weight, List.of(), Map.of(), Map.of());
  }

  private static Member at(String address, int port) {
    return member("n", "web", address, port, 1);
  }

  private static Rendering render(String format, String more, Member... members) {
    String keys =
        "'path': '/x', 'service': 'web', 'min_instances': 0, 'format': '%s'%s"
            .formatted(format, more);
    return Declarations.render(
        Declarations.template(keys),
        Map.of(Template.INSTANCES, new Found(List.of(members), List.of(), "")));
  }

  /** Without the comment at the beginning. */
  private static List<String> lines(String format, String more, Member... members) {
    return render(format, more, members).text().lines().skip(1).map(String::strip).toList();
  }

  @Test
  void directivesBeginAPool_andOptionsEndEachServer() {
    String more = ", 'name': 'pool', 'directives': ['first 1', 'second'], 'options': 'a=1 b'";
    Member one = at("192.0.2.1", 80);
    assertEquals(
        List.of("backend pool", "first 1", "second", "server n:web 192.0.2.1:80 weight 1 a=1 b"),
        lines("haproxy_backend", more, one));
    assertEquals(
        List.of(
            "upstream pool {", "first 1;", "second;", "server 192.0.2.1:80 weight=1 a=1 b;", "}"),
        lines("nginx_upstream", more, one));
  }

  @Test
  void haproxyKeepsTheRatioOfWeights_andNoLightServerBecomesZero() {
    assertEquals(
        List.of("256", "128", "1", "0"),
        lines(
                "haproxy_backend",
                "",
                IntStream.of(1024, 512, 1, 0)
                    .mapToObj(weight -> member("n", "w" + weight, "192.0.2.1", 80, weight))
                    .toArray(Member[]::new))
            .stream()
            .skip(1)
            .map(line -> line.replaceFirst(".* weight ", ""))
            .toList());
  }

  /** HAProxy refuses a backend in which two servers have one name. */
  @Test
  void idsThatDifferOnlyInSignsGetDifferentNamesInHaproxy() {
    Member[] members =
        Stream.of("a b", "a/b", "a_b", "a_b_")
            .map(id -> member("n", id, "192.0.2.1", 80, 1))
            .toArray(Member[]::new);
    List<String> servers = lines("haproxy_backend", "", members).subList(1, 5);
    assertEquals(4, Set.copyOf(servers).size(), servers::toString);
  }

  @Test
  void haproxyStartsAlthoughAHostNameDoesNotResolve() {
    String server = lines("haproxy_backend", "", at("db.example.lan", 80)).getLast();
    assertContains(server, "db.example.lan:80", "init-addr libc,none");
  }

  /** nginx refuses an upstream without a server, and the weight 0. */
  @Test
  void nginxGetsAServerThatIsDownForAnEmptyPoolOrNoWeight() {
    assertTrue(lines("nginx_upstream", "").get(1).matches("server \\S+ down;"));
    assertEquals(
        "server 192.0.2.1:80 down;",
        lines("nginx_upstream", "", member("n", "web", "192.0.2.1", 80, 0)).get(1));
  }

  @Test
  void pgbouncerLeavesOutAnInstanceWithAnotherPortThanTheFirst() {
    Member[] members = {
      at("192.0.2.9", 0), at("192.0.2.1", 5432), at("192.0.2.2", 5433), at("db3", 5432)
    };
    assertEquals(
        List.of("[databases]", "web = host=192.0.2.1,db3 port=5432 pool_size=5"),
        lines("pgbouncer", ", 'options': 'pool_size=5'", members));
    assertEquals(2, render("pgbouncer", "", members).omitted().size());
    assertEquals(List.of("[databases]"), lines("pgbouncer", ""));
  }

  /** nft refuses an empty list of elements. */
  @Test
  void aSetHasEachAddressOnce_andAnEmptySetNoElements() {
    List<String> lines = lines("nftables_set", "", at("192.0.2.1", 80), at("192.0.2.1", 0));
    assertEquals(
        List.of("elements = { 192.0.2.1 }"),
        lines.stream().filter(line -> line.startsWith("elements")).toList());
    assertTrue(lines.contains("set web_v6 {"), lines::toString);
  }

  @ParameterizedTest
  @CsvSource({
    // format, whether it keeps an instance: without port, with a host name, on a node "a b"
    "haproxy_backend, false, true, true",
    "nginx_upstream, false, false, true",
    "nftables_set, true, false, true",
    "hosts, true, false, false",
    "prometheus, false, true, true",
    "json, true, true, true"
  })
  void aFormatLeavesOutWhatItsSyntaxCannotHold(
      String format, boolean withoutPort, boolean hostName, boolean oddNode) {
    assertEquals(
        List.of(withoutPort, hostName, oddNode),
        Stream.of(at("192.0.2.1", 0), at("db.lan", 80), member("a b", "web", "192.0.2.1", 80, 1))
            .map(each -> render(format, "", each).omitted().isEmpty())
            .toList());
  }

  @Test
  void aSetWithItsTableIsFlushedBeforeItIsFilled() {
    assertEquals(
        List.of(
            "add table inet f",
            "add set inet f web_v4 { type ipv4_addr; }",
            "flush set inet f web_v4",
            "add element inet f web_v4 { 192.0.2.1 }"),
        lines("nftables_set", ", 'table': 'inet f'", at("192.0.2.1", 80)).subList(0, 4));
  }

  @Test
  void theTargetsOfPrometheusAreAlsoValidYaml() {
    String emoji = Character.toString(0x1f680);
    String text =
        render("prometheus", "", member(emoji + Character.toString(0x7f), "id", "192.0.2.1", 80, 1))
            .text();

    assertContains(text, emoji + "\\u007f");
  }

  record Target(List<String> targets, Map<String, String> labels) implements Json.ExactNames {}

  @Test
  void aTargetOfPrometheusHasTheDocumentedLabels() {
    Member member =
        new Member(
            "n",
            "id",
            "web",
            "2001:db8::1",
            80,
            1,
            List.of("a", "b"),
            Map.of("x-y", "z"),
            Map.of());
    Map<String, String> labels =
        Map.of(
            "node", "n",
            "service", "web",
            "__meta_discovery_tags", ",a,b,",
            "__meta_discovery_meta_x_y", "z");
    byte[] json = render("prometheus", "", member).text().getBytes(StandardCharsets.UTF_8);
    assertEquals(
        List.of(new Target(List.of("[2001:db8::1]:80"), labels)),
        Json.readList(json, Target.class));
  }

  @ParameterizedTest
  @CsvSource({"db..lan, 1", "db.lan.., 1", ".lan, 1", "10..0.1, 1", "db.lan., 0", "db_1._a.lan, 0"})
  void aNameWithAnEmptyLabelIsLeftOut(String name, int omitted) {
    for (String format : List.of("haproxy_backend", "pgbouncer", "prometheus")) {
      assertEquals(omitted, render(format, "", at(name, 80)).omitted().size(), format);
    }
    assertEquals(
        omitted, render("hosts", "", member(name, "web", "192.0.2.1", 80, 1)).omitted().size());
  }
}
