package io.discovery.agent.dns;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.catalog.QueryCommands;
import io.discovery.catalog.Samples;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.queries.PreparedQuery;
import io.discovery.catalog.queries.QueryState;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.FeatureLevel;
import io.discovery.catalog.values.KnownDatacenter;
import io.discovery.dns.DnsSettings;
import io.discovery.document.DocumentException;
import io.discovery.document.Fields;
import io.discovery.document.FileFormat;
import io.discovery.document.Problems;
import io.discovery.localstate.query.QueryReader;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** DNS of a client agent, which fetches a name for the first query. */
class FetchedNamesTest {
  private static final int SERVFAIL = 2;

  /**
   * A catalog that contains only fetched topics. The service "lost" and the address 10.0.0.3 cannot
   * be fetched; the service "old" is fetched, but its data is too old.
   */
  private static final class Fetching implements DnsCatalog {
    private final Set<Topic> fetched = ConcurrentHashMap.newKeySet();
    private final Registry all;

    Fetching(Registry all) {
      this.all = all;
    }

    @Override
    public @Nullable Registry registry(Topic topic) {
      return fetched.contains(topic) ? all : null;
    }

    @Override
    public CompletionStage<?> fetch(Topic topic) {
      return topic.equals(new Topic.OfService("lost"))
              || topic.equals(new Topic.OfAddress("10.0.0.3"))
          ? CompletableFuture.failedStage(new IllegalStateException("no server"))
          : topic.equals(new Topic.OfService("old"))
              ? CompletableFuture.completedStage(null)
              : CompletableFuture.runAsync(() -> fetched.add(topic));
    }
  }

  private final Vertx vertx = Vertx.vertx();
  private DnsServer server;

  @BeforeEach
  void start() throws Exception {
    server = started(new Fetching(webAt("10.0.0.1")));
  }

  private static Registry webAt(String address) {
    return Samples.after(
            Snapshot.EMPTY, Samples.register("n", address, Service.of("web", "web", 80)))
        .registry();
  }

  private DnsServer started(DnsCatalog catalog, InetSocketAddress... others) throws IOException {
    DnsServer started =
        new DnsServer(
            vertx,
            List.of(InetAddress.getLoopbackAddress()),
            0,
            catalog,
            DnsSettings.of("home"),
            List.of(others));
    started.start();
    return started;
  }

  @AfterEach
  void stop() throws Exception {
    server.close();
    vertx.close().await(30, TimeUnit.SECONDS);
  }

  @Test
  void theFirstQueryIsAnsweredAfterTheFetch() throws Exception {
    byte[] query = Wire.query(7, "web.service.consul");
    for (int i = 0; i < 3; i++) {
      assertEquals(1, Wire.answers(Wire.overUdp(server.udpAddresses().getFirst(), query)));
    }
  }

  @Test
  void theFirstQueryIsAnsweredOverTcp() throws Exception {
    byte[] answer =
        Wire.overTcp(server.tcpAddresses().getFirst(), Wire.query(8, "web.service.consul"));
    assertEquals(8, Wire.id(answer));
    assertEquals(1, Wire.answers(answer));
  }

  @ParameterizedTest
  @ValueSource(strings = {"10.0.0.1", "10.0.0.2", "10.0.0.3"})
  void reverseLookupsOfUnknownAddressesAreForwarded(String address) throws Exception {
    Registry remoteRegistry = webAt(address);
    String[] part = address.split("\\.", -1);
    String name = part[3] + "." + part[2] + "." + part[1] + "." + part[0] + ".in-addr.arpa";
    try (DnsServer remote = started(new CompleteCatalog(() -> remoteRegistry));
        DnsServer local =
            started(new Fetching(webAt("10.0.0.1")), remote.udpAddresses().getFirst())) {
      byte[] answer = Wire.overUdp(local.udpAddresses().getFirst(), Wire.reverseQuery(7, name));
      assertEquals(1, Wire.answers(answer));
    }
  }

  /** Has a query that merges all datacenters. Of the two others, "silent" never sends a topic. */
  private static final class Merging implements DnsCatalog {
    private final List<KnownDatacenter> others =
        List.of(new KnownDatacenter("silent", true), new KnownDatacenter("paris", true));
    private final Set<Topic> fetched = ConcurrentHashMap.newKeySet();
    private final Registry home = webAt("10.0.0.1");
    private final Registry paris = webAt("10.1.0.1");
    private final QueryState queries;

    Merging() throws DocumentException {
      byte[] text =
          "{name: q, service: {service: web, failover: {merge: true}}}"
              .getBytes(StandardCharsets.UTF_8);
      PreparedQuery query =
          QueryReader.ofFile(
              Fields.of(FileFormat.BY_NAME.readObject("q.yaml", text), new Problems("q.yaml")));
      Snapshot empty = Apply.configured(Snapshot.EMPTY, 1, FeatureLevel.SUPPORTED);
      queries =
          Apply.apply(empty, 2, 0, new QueryCommands.Create(query.withId("id"))).next().queries();
    }

    @Override
    public @Nullable Registry registry(Topic topic) {
      if (topic instanceof Topic.Remote) {
        return fetched.contains(topic) ? paris : null;
      }
      return home;
    }

    @Override
    public QueryState queries(Topic topic) {
      return queries;
    }

    @Override
    public List<KnownDatacenter> datacenters() {
      return others;
    }

    @Override
    public CompletionStage<?> fetch(Topic topic) {
      return topic instanceof Topic.Remote remote && remote.datacenter().equals("silent")
          ? new CompletableFuture<>()
          : CompletableFuture.completedStage(fetched.add(topic));
    }
  }

  @Test
  void aPreparedQuerySkipsADatacenterThatDoesNotAnswer() throws Exception {
    try (DnsServer merging = started(new Merging())) {
      byte[] query = Wire.query(7, "q.query.consul");
      assertEquals(2, Wire.answers(Wire.overUdp(merging.udpAddresses().getFirst(), query)));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"lost", "old"})
  void aFailedFetchIsAnsweredWithServfail(String name) throws Exception {
    byte[] query = Wire.query(7, name + ".service.consul");
    assertEquals(SERVFAIL, Wire.code(Wire.overUdp(server.udpAddresses().getFirst(), query)));
    assertEquals(SERVFAIL, Wire.code(Wire.overTcp(server.tcpAddresses().getFirst(), query)));
  }
}
