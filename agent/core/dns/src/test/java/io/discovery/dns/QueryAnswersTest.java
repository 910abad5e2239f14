package io.discovery.dns;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.QueryCommands;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.TopicView;
import io.discovery.catalog.fleet.LookupSink;
import io.discovery.catalog.fleet.ServiceLookup;
import io.discovery.catalog.queries.PreparedQuery;
import io.discovery.catalog.queries.QuerySelection;
import io.discovery.catalog.queries.QueryState;
import io.discovery.catalog.queries.QueryTemplate;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.values.KnownDatacenter;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.ClientSubnetOption;
import org.xbill.DNS.Message;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** Prepared queries on an agent that follows topics. Every question may hit the answer cache. */
class QueryAnswersTest {
  private static final String NAME = "q.query.discovery.";

  private final TestCatalog home = new TestCatalog().withAllFeatures();
  private final TestCatalog paris = new TestCatalog().withAllFeatures();
  private final TestCatalog tokyo = new TestCatalog();
  private final Source source = new Source();
  private final DnsResponder responder = new DnsResponder(DnsSettings.of("home"));
  private @Nullable InetAddress client;
  private long seed;

  /** Has the fetched topics, each as of its last change. */
  private final class Source implements RegistrySource, LookupSink {
    final List<String> noted = new ArrayList<>();
    int round;
    final Set<Topic> fetched = new HashSet<>();
    final Map<List<Object>, Snapshot> views = new HashMap<>();
    List<KnownDatacenter> known = known(true);
    Distances distances = Distances.NONE;
    boolean knows = true;

    @Override
    public LookupSink lookups() {
      return this;
    }

    @Override
    public void note(ServiceLookup lookup) {
      noted.add(lookup.service() + "/" + lookup.datacenter() + "/" + lookup.via());
    }

    @Override
    public int round() {
      return round;
    }

    @Override
    public boolean knowsDatacenters() {
      return knows;
    }

    private @Nullable Snapshot view(Topic topic) {
      Topic inner = topic instanceof Topic.Remote remote ? remote.topic() : topic;
      Snapshot whole =
          topic instanceof Topic.Remote remote
              ? (remote.datacenter().equals("paris") ? paris : tokyo).snapshot()
              : home.snapshot();
      return fetched.contains(topic)
          ? views.computeIfAbsent(
              List.of(topic, TopicView.mark(whole, inner)), _ -> TopicView.of(whole, inner))
          : null;
    }

    @Override
    public @Nullable Registry registry(Topic topic) {
      Snapshot view = view(topic);
      return view == null ? null : view.registry();
    }

    @Override
    public @Nullable QueryState queries(Topic topic) {
      Snapshot view = view(topic);
      return view == null ? null : view.queries();
    }

    @Override
    public List<KnownDatacenter> datacenters() {
      return known;
    }

    @Override
    public Distances distances() {
      return distances;
    }
  }

  private static List<KnownDatacenter> known(boolean parisReachable) {
    return List.of(
        new KnownDatacenter("paris", parisReachable), new KnownDatacenter("tokyo", true));
  }

  @BeforeEach
  void threeDatacenters() {
    home.instance("a", "10.0.0.1", "web", 80);
    paris.instance("a", "10.1.0.1", "web", 80);
    tokyo.instance("t", "10.2.0.1", "web", 80);
  }

  private static PreparedQuery query(String service, int nearest, boolean merge, String near) {
    QuerySelection selection =
        new QuerySelection(
            service,
            nearest,
            List.of(),
            merge,
            false,
            List.of(),
            near,
            List.of(),
            new TreeMap<>(),
            new TreeMap<>(),
            false,
            new TreeSet<>());
    QueryTemplate template = new QueryTemplate(service.contains("$"), "", false);
    return new PreparedQuery("id", "q", "", "", template, selection, "7s", 7, "");
  }

  private void create(String service, int nearest, boolean merge, String near) {
    home.apply(new QueryCommands.Create(query(service, nearest, merge, near)));
  }

  private Message ask(String name, int type) {
    return ask(DnsClient.query(name, type));
  }

  private Message ask(Message message) {
    byte[] query = message.toWire();
    ByteBuffer out = ByteBuffer.allocate(DnsResponder.MAX_TCP);
    while (responder.respond(source, ByteBuffer.wrap(query), out, Transport.UDP, seed++, client)
        == DnsResponder.DEFERRED) {
      Topic awaited = responder.awaited();
      assertTrue(awaited != null && source.fetched.add(awaited), "fetched twice: " + awaited);
    }
    return DnsClient.parsed(Arrays.copyOf(out.array(), out.position()));
  }

  /** The data of the answer's records, in their order. */
  private List<String> records(String name, int type) {
    return ask(name, type).getSection(Section.ANSWER).stream().map(Record::rdataToString).toList();
  }

  @Test
  void theServicesOfACachedAnswerAreNotedOnceInARound() {
    create("web", 1, true, "");
    for (source.round = 0; source.round < 2; source.round++) {
      source.noted.clear();
      for (String name :
          List.of(NAME, "v2.DB.service.tokyo.consul.", "a.node.consul.", "example.org.")) {
        ask(name, Type.A);
        ask(name, Type.A);
      }
      assertEquals(List.of("web/home/QUERY", "web/paris/QUERY", "db/tokyo/DNS"), source.noted);
    }
  }

  @Test
  void answersFollowTheQueryAndItsInstances() {
    assertEquals(Rcode.NXDOMAIN, ask(NAME, Type.A).getRcode());
    create("web", 0, false, "");
    assertEquals(List.of("10.0.0.1"), records(NAME, Type.A));
    assertEquals(7, ask(NAME, Type.A).getSection(Section.ANSWER).getFirst().getTTL());
    for (String name : List.of("_q._tcp.query.consul.", "ID.query.home.consul.")) {
      assertEquals(List.of("1 1 80 a.node.home.consul."), records(name, Type.SRV));
    }
    home.instance("b", "10.0.0.2", "db", 5432);
    home.apply(new QueryCommands.Update(query("db", 0, false, "")));
    assertEquals(List.of("10.0.0.2"), records(NAME, Type.A));
    home.check("b", "db", CheckStatus.CRITICAL);
    assertEquals(Rcode.NXDOMAIN, ask(NAME, Type.A).getRcode());
    home.check("b", "db", CheckStatus.WARNING);
    assertEquals(List.of("10.0.0.2"), records(NAME, Type.A));
    home.apply(new QueryCommands.Delete("id"));
    Message gone = ask(NAME, Type.A);
    assertEquals(Rcode.NXDOMAIN, gone.getRcode());
    assertEquals(1, gone.getSection(Section.AUTHORITY).size());
  }

  @Test
  void namesAboveAQueryExistForResolversThatAskLabelByLabel() {
    assertEquals(Rcode.NOERROR, ask("query.discovery.", Type.A).getRcode());
    assertEquals(Rcode.NOERROR, ask("_tcp.query.discovery.", Type.A).getRcode());
    assertEquals(Rcode.NXDOMAIN, ask("q.query.atlantis.discovery.", Type.A).getRcode());
  }

  @Test
  void aTemplateWithATokenHasItsInstancesInItsOwnTopic() {
    home.apply(new QueryCommands.Create(query("${name.suffix}", 0, false, "").withTokenHash("h")));
    assertEquals(List.of("10.0.0.1"), records("qweb.query.discovery.", Type.A));
    assertEquals(Set.of(new Topic.OfQuery("qweb")), source.fetched);
    home.withoutNode("a");
    assertEquals(List.of(), records("qweb.query.discovery.", Type.A));
  }

  @Test
  void failoverUsesTheFirstReachableDatacenterWithAnInstance() {
    create("web", 2, false, "");
    assertEquals(List.of("10.0.0.1"), records(NAME, Type.A));
    assertTrue(source.fetched.stream().noneMatch(Topic.Remote.class::isInstance));
    home.check("a", "web", CheckStatus.CRITICAL);
    assertEquals(List.of("1 1 80 a.node.paris.discovery."), records(NAME, Type.SRV));
    assertEquals(List.of("10.1.0.1"), records(NAME, Type.A));
    source.known = known(false);
    assertEquals(List.of("10.2.0.1"), records(NAME, Type.A));
    source.known = known(true);
    assertEquals(List.of("10.1.0.1"), records(NAME, Type.A));
    paris.withoutNode("a");
    assertEquals(List.of("10.2.0.1"), records(NAME, Type.A));
    home.check("a", "web", CheckStatus.PASSING);
    assertEquals(List.of("10.0.0.1"), records(NAME, Type.A));
  }

  @Test
  void aQueryHasNoInstancesOnlyIfAllItsDatacentersSaySo() {
    create("db", 2, false, "");
    home.instance("alias", "q.query.discovery", "alias", 80);
    assertEquals(Rcode.NXDOMAIN, ask(NAME, Type.A).getRcode());
    source.known = known(false);
    for (String name : List.of(NAME, "alias.service.discovery.")) {
      assertEquals(Rcode.SERVFAIL, ask(name, Type.A).getRcode(), name);
      assertEquals(List.of(), ask(name, Type.A).getSection(Section.AUTHORITY));
    }
    tokyo.instance("t", "10.2.0.1", "db", 80);
    assertEquals(List.of("10.2.0.1"), records(NAME, Type.A));
  }

  @Test
  void noDatacenterIsMissingUntilTheDatacentersAreKnown() {
    create("db", 2, false, "");
    source.known = List.of();
    for (String name :
        List.of("q.query", "web.service.paris", "a.node.paris", "q.query.paris", "service.paris")) {
      source.knows = false;
      assertEquals(Rcode.SERVFAIL, ask(name + ".discovery.", Type.A).getRcode(), name);
      source.knows = true;
      assertEquals(Rcode.NXDOMAIN, ask(name + ".discovery.", Type.A).getRcode(), name);
    }
  }

  @Test
  void mergeGivesEachDatacenterAPriority() {
    create("web", 0, true, "");
    for (int i = 0; i < 20; i++) {
      assertEquals(
          List.of(
              "1 1 80 a.node.home.discovery.",
              "2 1 80 a.node.paris.discovery.",
              "3 1 80 t.node.tokyo.discovery."),
          records(NAME, Type.SRV));
    }
    assertTrue(
        DnsClient.section(ask(NAME, Type.SRV), Section.ADDITIONAL)
            .contains("a.node.paris.discovery. A 10.1.0.1"));
    paris.withoutNode("a");
    assertEquals("2 1 80 t.node.tokyo.discovery.", records(NAME, Type.SRV).getLast());
  }

  @Test
  void theQueryOfAnotherDatacenterStartsThere() {
    paris.apply(new QueryCommands.Create(query("web", 1, true, "")));
    assertEquals(List.of("10.1.0.1", "10.0.0.1"), records("q.query.paris.discovery.", Type.A));
  }

  @Test
  void nearSortsByDistanceAndShufflesTheRest() {
    home.instance("b", "10.0.0.2", "web", 80).instance("c", "10.0.0.3", "web", 80);
    home.instance("d", "10.0.0.4", "web", 80);
    create("web", 0, false, "_agent");
    assertEquals(4, records(NAME, Type.A).size());
    source.distances =
        new Distances() {
          @Override
          public String ownNode() {
            return "d";
          }

          @Override
          public long nanos(String from, String to) {
            return to.equals("c") ? 5 : UNKNOWN;
          }
        };
    Set<List<String>> orders = new HashSet<>();
    for (int i = 0; i < 50; i++) {
      orders.add(records(NAME, Type.A));
    }
    assertEquals(
        Set.of(
            List.of("10.0.0.4", "10.0.0.3", "10.0.0.1", "10.0.0.2"),
            List.of("10.0.0.4", "10.0.0.3", "10.0.0.2", "10.0.0.1")),
        orders);
  }

  @Test
  void theClientSubnetStandsForTheSenderAndLimitsWhoMayGetTheAnswer() {
    home.instance("b", "10.0.0.2", "web", 80);
    create("web", 0, false, "_ip");
    client = InetAddress.ofLiteral("10.0.0.1");
    InetAddress origin = InetAddress.ofLiteral("10.0.0.2");
    Message query = DnsClient.query(NAME, Type.A);
    query.addRecord(new OPTRecord(512, 0, 0, 0, new ClientSubnetOption(32, origin)), 3);

    Message answer = ask(query);
    assertEquals("10.0.0.2", answer.getSection(Section.ANSWER).getFirst().rdataToString());
    assertEquals(List.of(new ClientSubnetOption(32, 32, origin)), answer.getOPT().getOptions());
  }

  @Test
  void anAnswerForOneClientIsNotGivenToAnother() {
    home.instance("b", "10.0.0.2", "web", 80);
    create("web", 0, false, "_ip");
    for (int i = 0; i < 20; i++) {
      String address = "10.0.0." + (1 + i % 2);
      client = InetAddress.ofLiteral(address);
      assertEquals(address, records(NAME, Type.A).getFirst());
    }
  }
}
