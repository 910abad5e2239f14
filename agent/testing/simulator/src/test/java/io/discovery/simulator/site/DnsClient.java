package io.discovery.simulator.site;

import io.discovery.agent.dns.DeferredQueries;
import io.discovery.agent.dns.DnsCatalog;
import io.discovery.backend.topics.AnswerSources;
import io.discovery.catalog.Topic;
import io.discovery.dns.DnsResponder;
import io.discovery.dns.DnsSettings;
import io.discovery.dns.Transport;
import io.discovery.federation.source.Freshness;
import io.discovery.world.Violation;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** A program that keeps asking the agent of its machine, through the agent's path of a query. */
final class DnsClient {
  private static final Duration INTERVAL = Duration.ofMillis(1_500);
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  private final HostProcess process;
  private final AnswerSources sources;
  private final DnsCatalog catalog;
  private final DnsResponder responder;
  private final DeferredQueries deferred;
  private final AnswerChecker checker;
  private final ByteBuffer response = ByteBuffer.allocate(DnsResponder.MAX_UDP);
  private final List<byte[]> queries = Site.SERVICES.stream().map(DnsClient::query).toList();
  private int asked;

  DnsClient(HostProcess process) {
    this.process = process;
    sources = Objects.requireNonNull(process.part(AnswerSources.class));
    catalog = Objects.requireNonNull(process.part(DnsCatalog.class));
    DnsSettings settings = DnsSettings.of(Host.DATACENTER);
    responder = new DnsResponder(settings);
    deferred = new DeferredQueries(process.scheduler, catalog, settings);
    checker = new AnswerChecker(process);
  }

  void start() {
    process.every(INTERVAL, this::ask);
  }

  private static byte[] query(String service) {
    Message query = new Message(1);
    query.addRecord(
        org.xbill.DNS.Record.newRecord(
            Name.fromConstantString(service + ".service.discovery."), Type.A, DClass.IN),
        Section.QUESTION);
    return query.toWire();
  }

  private void ask() {
    int next = asked++ % queries.size();
    String service = Site.SERVICES.get(next);
    ByteBuffer query = ByteBuffer.wrap(queries.get(next));
    int length = responder.respond(catalog, query, response.clear(), Transport.UDP, asked);
    if (length > 0) {
      answered(service, response.flip());
    } else {
      deferred.add(
          query.rewind(),
          length,
          responder,
          LOOPBACK,
          Transport.UDP,
          late -> answered(service, late));
    }
  }

  private void answered(String service, ByteBuffer bytes) {
    byte[] wire = new byte[bytes.remaining()];
    bytes.get(wire);
    Freshness freshness = sources.freshness();
    boolean inMemory = sources.viewForDns(new Topic.OfService(service)) != null;
    // In an event of its own, because a stage would hide a violation.
    process.site.world.after(0, () -> check(service, wire, inMemory, freshness));
  }

  private void check(String service, byte[] wire, boolean inMemory, Freshness freshness) {
    try {
      Message message = new Message(wire);
      BitSet hosts = new BitSet();
      message.getSection(Section.ANSWER).forEach(each -> hosts.set(each.rdataToWireCanonical()[3]));
      if (service.equals(Site.WEB)) {
        process.site.observer.answered(process.host, hosts);
      }
      checker.check(
          new AnswerChecker.Answer(
              service, message.getRcode() == Rcode.SERVFAIL, hosts, inMemory, freshness));
    } catch (IOException e) {
      throw new Violation("an answer is malformed", e);
    }
  }
}
