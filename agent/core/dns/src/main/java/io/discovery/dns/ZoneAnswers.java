package io.discovery.dns;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.dns.wire.RecordData;
import io.discovery.dns.wire.RecordType;
import io.discovery.dns.wire.ResourceRecord;
import io.discovery.dns.wire.SoaTimers;
import io.discovery.dns.wire.WireName;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Answers for the zone itself. Its name servers are the healthy servers of the cluster. */
final class ZoneAnswers {
  /** Most name servers in one message, so that clients have a second one when one is down. */
  private static final int MAX_SERVERS = 3;

  private final DnsSettings settings;

  ZoneAnswers(DnsSettings settings) {
    this.settings = settings;
  }

  /** {@code DOMAIN}: its SOA and NS records. */
  Answer apex(Question question, Zone zone) {
    AnswerDependencies dependencies = new AnswerDependencies.OfRegistry(question.registry());
    List<Answer.Choice> choices = new ArrayList<>();
    if (RecordType.matches(question.type(), RecordType.SOA)) {
      choices.add(new Answer.Choice(authority(zone, question)));
    }
    if (RecordType.matches(question.type(), RecordType.NS)) {
      choices.addAll(nameServerRecords(question, zone));
    }
    Answer answer = Answer.of(choices, dependencies);
    return question.type() == RecordType.NS ? answer.limitedTo(MAX_SERVERS) : answer;
  }

  private List<Answer.Choice> nameServerRecords(Question question, Zone zone) {
    List<Answer.Choice> choices = new ArrayList<>();
    for (Node server : servers(question.registry())) {
      WireName name = NodeAnswers.name(server, zone, settings.datacenter());
      List<InetAddress> addresses = Endpoint.of(server, /* wan= */ false).addresses();
      // A name server must have an address, not an alias (RFC 2181 §10.3).
      if (name != null && !addresses.isEmpty()) {
        List<ResourceRecord> glue = new ArrayList<>();
        for (InetAddress address : addresses) {
          glue.add(record(name, new RecordData.Address(address)));
        }
        choices.add(new Answer.Choice(List.of(record(zone.apex(), new RecordData.Ns(name))), glue));
      }
    }
    return choices;
  }

  /** {@code ns.DOMAIN}, the name server of the SOA record: the addresses of all servers. */
  Answer nameServers(Question question, Zone zone) {
    Set<InetAddress> seen = new HashSet<>();
    List<Answer.Choice> choices = new ArrayList<>();
    for (Node server : servers(question.registry())) {
      for (InetAddress address : Endpoint.of(server, /* wan= */ false).addresses()) {
        RecordData.Address data = new RecordData.Address(address);
        if (RecordType.matches(question.type(), data.type()) && seen.add(address)) {
          choices.add(new Answer.Choice(record(zone.primary(), data)));
        }
      }
    }
    return Answer.of(choices, new AnswerDependencies.OfRegistry(question.registry()));
  }

  private List<Node> servers(Registry registry) {
    Set<String> seen = new HashSet<>();
    List<Node> servers = new ArrayList<>();
    for (Instance instance : registry.instances(settings.serverService())) {
      Node node = instance.node().value();
      if (instance.status() != CheckStatus.CRITICAL && seen.add(FoldedNames.fold(node.name()))) {
        servers.add(node);
      }
    }
    return servers;
  }

  /** The SOA record. Its serial changes with the registry, and is written into each message. */
  ResourceRecord authority(Zone zone, Question question) {
    int ttl = settings.negativeTtlSeconds();
    return zone.authority(serial(question.registry()), SoaTimers.UNUSED, ttl);
  }

  /** Changes with the registry, and increases in the arithmetic of RFC 1982. */
  static int serial(Registry registry) {
    return (int) index(registry);
  }

  /** The index of the last change of the registry, at least 1. */
  static long index(Registry registry) {
    long newest =
        Math.max(registry.nodesIndex(), Math.max(registry.servicesIndex(), registry.checksIndex()));
    return Math.max(1, newest);
  }

  private ResourceRecord record(WireName owner, RecordData data) {
    return new ResourceRecord(owner, settings.nodeTtlSeconds(), data);
  }
}
