package io.discovery.dns;

import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.Versioned;
import io.discovery.dns.wire.RecordData;
import io.discovery.dns.wire.RecordType;
import io.discovery.dns.wire.ResourceRecord;
import io.discovery.dns.wire.ResponseCode;
import io.discovery.dns.wire.WireName;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Answers reverse lookups: with the node that has the address, or else with the service that is
 * registered with it. The answer has one name, always the same, because it is written to logs.
 * Addresses that are not in the catalog are refused, because another server may be responsible for
 * them.
 */
final class ReverseAnswers {
  private final DnsSettings settings;
  private final ZoneAnswers zones;

  /** The zone for names in answers: the question is in none of the zones. */
  private final Zone zone;

  ReverseAnswers(DnsSettings settings, ZoneAnswers zones) {
    this.settings = settings;
    this.zones = zones;
    this.zone = Zone.of(settings.domain());
  }

  Answer answer(Question question, QueryName.Reverse name) {
    Registry registry = question.registry();
    String address = name.address().getHostAddress();
    Versioned<Node> node = registry.nodeAt(address);
    Versioned<Service> service = node == null ? registry.serviceAt(address) : null;
    AnswerDependencies dependencies = new AnswerDependencies.OfAddress(address, node, service);
    ResourceRecord pointer = pointer(question, node, service);
    if (pointer == null) {
      return Answer.empty(ResponseCode.REFUSED, dependencies);
    }
    if (RecordType.matches(question.type(), RecordType.PTR)) {
      return Answer.of(List.of(new Answer.Choice(pointer)), dependencies);
    }
    // Each reverse name is a zone of its own, because the names beside it are not in the catalog.
    ResourceRecord authority =
        zones.authority(new Zone(question.name(), zone.primary(), zone.mailbox()), question);
    return question.type() == RecordType.SOA
        ? Answer.of(
            List.of(new Answer.Choice(authority)), new AnswerDependencies.OfRegistry(registry))
        : new Answer(ResponseCode.NOERROR, List.of(), 0, List.of(authority), dependencies);
  }

  private @Nullable ResourceRecord pointer(
      Question question, @Nullable Versioned<Node> node, @Nullable Versioned<Service> service) {
    WireName target = null;
    int ttl = settings.nodeTtlSeconds();
    if (node != null) {
      target = NodeAnswers.name(node.value(), zone, settings.datacenter());
    } else if (service != null) {
      String name = service.value().name();
      target = WireName.below(name + ".service." + settings.datacenter(), zone.apex());
      ttl = settings.serviceTtls().of(name);
    }
    return target == null
        ? null
        : new ResourceRecord(question.name(), ttl, new RecordData.Ptr(target));
  }
}
