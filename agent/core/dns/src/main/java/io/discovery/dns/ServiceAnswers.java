package io.discovery.dns;

import io.discovery.catalog.Addresses;
import io.discovery.catalog.CheckStatus;
import io.discovery.catalog.FoldedNames;
import io.discovery.catalog.Instance;
import io.discovery.catalog.InstanceSelection;
import io.discovery.catalog.Registry;
import io.discovery.catalog.Service;
import io.discovery.catalog.ServiceEntry;
import io.discovery.catalog.Weights;
import io.discovery.dns.wire.RecordData;
import io.discovery.dns.wire.RecordType;
import io.discovery.dns.wire.ResourceRecord;
import io.discovery.dns.wire.ResponseCode;
import io.discovery.dns.wire.WireName;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Answers for services. A service without a usable instance does not exist, as in Consul. An
 * instance is left out as soon as one of its checks, or of its node's checks, is critical, unless
 * the service's protect threshold applies ({@link InstanceSelection}).
 */
final class ServiceAnswers {
  /**
   * Most instances considered for one answer. The longest message has space for 4,096 addresses.
   * This limit leaves each message a choice, and bounds the memory of an encoded answer.
   */
  static final int MAX_INSTANCES = 16_384;

  private static final int MAX_WEIGHT = 65_535;

  private final DnsSettings settings;
  private final CatalogResolver resolver;

  ServiceAnswers(DnsSettings settings, CatalogResolver resolver) {
    this.settings = settings;
    this.resolver = resolver;
  }

  Answer answer(Question question, QueryName.Service name) {
    Registry registry = question.registry();
    String folded = FoldedNames.fold(name.service());
    ServiceEntry entry = registry.services().get(folded);
    AnswerDependencies dependencies = new AnswerDependencies.OfService(folded, entry);
    List<Instance> usable = entry == null ? List.of() : usable(registry, folded, name.tag());
    String datacenter = name.datacenter().isEmpty() ? settings.datacenter() : name.datacenter();
    int ttl = settings.serviceTtls().of(folded);
    List<SelectedInstance> selected = new ArrayList<>(usable.size());
    for (Instance each : usable) {
      selected.add(new SelectedInstance(each, datacenter, SelectedInstance.FIRST_PRIORITY, 0, ttl));
    }
    return records(question, name.zone(), selected, dependencies);
  }

  /**
   * The answer with these instances.
   *
   * @param usable ordered by rank
   */
  Answer records(
      Question question,
      Zone zone,
      List<SelectedInstance> usable,
      AnswerDependencies dependencies) {
    if (usable.isEmpty()) {
      return new Answer(ResponseCode.NXDOMAIN, List.of(), 0, List.of(), dependencies);
    }
    return question.type() == RecordType.SRV
        ? locations(question, zone, usable, dependencies)
        : addresses(question, usable, dependencies);
  }

  /** Usable instances that have the tag. */
  private List<Instance> usable(Registry registry, String service, String tag) {
    List<Instance> all = registry.instances(service);
    InstanceSelection selection = InstanceSelection.of(all, settings.onlyPassing());
    List<Instance> usable = new ArrayList<>();
    for (Instance instance : all) {
      if (selection.selects(instance)
          && (tag.isEmpty() || hasTag(instance.service().value(), tag))) {
        usable.add(instance);
        if (usable.size() == MAX_INSTANCES) {
          break;
        }
      }
    }
    return usable;
  }

  private static boolean hasTag(Service service, String tag) {
    for (String has : service.tags()) {
      if (FoldedNames.fold(has).equals(FoldedNames.fold(tag))) {
        return true;
      }
    }
    return false;
  }

  /**
   * Answers with addresses (A, AAAA, ANY). If all instances have names as addresses, with aliases.
   */
  private Answer addresses(
      Question question, List<SelectedInstance> usable, AnswerDependencies dependencies) {
    Set<InetAddress> seen = new HashSet<>();
    List<Answer.Choice> choices = new ArrayList<>();
    boolean anyAddress = false;
    for (SelectedInstance each : usable) {
      Instance instance = each.instance();
      InetAddress address = literalAddress(question, instance);
      if (address == null) {
        continue;
      }
      anyAddress = true;
      RecordData.Address data = new RecordData.Address(address);
      if (RecordType.matches(question.type(), data.type()) && seen.add(address)) {
        choices.add(
            new Answer.Choice(
                List.of(record(each, question.name(), data)), List.of(), each.rank()));
      }
    }
    return anyAddress ? Answer.of(choices, dependencies) : aliases(question, usable);
  }

  /** A name has one alias at most (RFC 1034 §3.6.2), so each message contains only one of them. */
  private Answer aliases(Question question, List<SelectedInstance> usable) {
    Set<WireName> seen = new HashSet<>();
    List<Answer.Choice> choices = new ArrayList<>();
    for (SelectedInstance each : usable) {
      Instance instance = each.instance();
      WireName target = WireName.of(instance.effectiveAddress());
      if (target == null || target.equals(question.name()) || !seen.add(target)) {
        continue;
      }
      List<ResourceRecord> records = new ArrayList<>();
      records.add(record(each, question.name(), new RecordData.Cname(target)));
      if (question.wantsAddresses()) {
        records.addAll(resolver.follow(question, target, question.type()));
      }
      choices.add(new Answer.Choice(List.copyOf(records), List.of(), each.rank()));
    }
    return Answer.of(choices, new AnswerDependencies.OfRegistry(question.registry())).limitedTo(1);
  }

  private Answer locations(
      Question question,
      Zone zone,
      List<SelectedInstance> usable,
      AnswerDependencies dependencies) {
    Set<Location> seen = new HashSet<>();
    List<Answer.Choice> choices = new ArrayList<>();
    boolean followed = false;
    for (SelectedInstance each : usable) {
      Instance instance = each.instance();
      InetAddress address = literalAddress(question, instance);
      WireName target = target(zone, each.datacenter(), instance, address);
      int port = instance.service().value().port();
      if (target == null || !seen.add(new Location(target, port))) {
        continue;
      }
      List<ResourceRecord> glue =
          address == null
              ? resolver.follow(question, target, RecordType.ANY)
              : List.of(record(each, target, new RecordData.Address(address)));
      followed |= address == null;
      RecordData srv = new RecordData.Srv(each.priority(), weight(instance), port, target);
      choices.add(
          new Answer.Choice(List.of(record(each, question.name(), srv)), glue, each.rank()));
    }
    return Answer.of(
        choices, followed ? new AnswerDependencies.OfRegistry(question.registry()) : dependencies);
  }

  /** Compared by hand, because the JDK needs 20 ms to generate the methods of the first record. */
  private record Location(WireName target, int port) {
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Location that && that.port == port && that.target.equals(target);
    }

    @Override
    public int hashCode() {
      return 31 * target.hashCode() + port;
    }
  }

  /**
   * The IP address of an instance, or null if its address is a name. If that name is the one that
   * was asked for, the address of the node is used.
   */
  private static @Nullable InetAddress literalAddress(Question question, Instance instance) {
    InetAddress address = Addresses.literal(instance.effectiveAddress());
    if (address == null && question.name().equals(WireName.of(instance.effectiveAddress()))) {
      return Addresses.literal(instance.node().value().address());
    }
    return address;
  }

  /**
   * The target of an instance's SRV record. If the instance's address is a name, it is that name.
   * If the instance has an IP address of its own, or the name of its node is not a valid DNS name,
   * it is a name that contains the address. Otherwise it is the name of the node.
   */
  private static @Nullable WireName target(
      Zone zone, String datacenter, Instance instance, @Nullable InetAddress address) {
    if (address == null) {
      return WireName.of(instance.effectiveAddress());
    }
    String own = instance.service().value().address();
    boolean atNode = own.isEmpty() || Addresses.literal(own) == null;
    WireName node = atNode ? NodeAnswers.name(instance.node().value(), zone, datacenter) : null;
    return node != null
        ? node
        : WireName.below(AddressNames.label(address) + ".addr." + datacenter, zone.apex());
  }

  private static int weight(Instance instance) {
    Weights weights = instance.service().value().weights();
    int weight = instance.status() == CheckStatus.PASSING ? weights.passing() : weights.warning();
    return Math.clamp(weight, 0, MAX_WEIGHT);
  }

  private static ResourceRecord record(SelectedInstance of, WireName owner, RecordData data) {
    return new ResourceRecord(owner, of.ttl(), data);
  }
}
