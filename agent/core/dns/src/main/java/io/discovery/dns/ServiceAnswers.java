package io.discovery.dns;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.InstanceSelection;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.registry.ServiceEntry;
import io.discovery.catalog.registry.Weights;
import io.discovery.catalog.values.Addresses;
import io.discovery.catalog.values.FoldedNames;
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
record ServiceAnswers(DnsSettings settings, Aliases aliases) {
  /**
   * Most instances considered for one answer. The longest message has space for 4,096 addresses.
   * This limit leaves each message a choice, and bounds the memory of an encoded answer.
   */
  static final int MAX_INSTANCES = 16_384;

  private static final int MAX_WEIGHT = 65_535;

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
      return Answer.empty(ResponseCode.NXDOMAIN, dependencies);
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
    boolean anyAlias = false;
    for (SelectedInstance each : usable) {
      Endpoint endpoint = endpoint(question, each);
      anyAlias |= endpoint.alias() != null;
      for (InetAddress address : endpoint.addresses()) {
        anyAddress = true;
        RecordData.Address data = new RecordData.Address(address);
        if (RecordType.matches(question.type(), data.type()) && seen.add(address)) {
          choices.add(choice(question, each, data, List.of()));
        }
      }
    }
    return anyAlias && choices.isEmpty() && (!anyAddress || Aliases.replaceMissing(question.type()))
        ? aliases(question, usable)
        : Answer.of(choices, dependencies);
  }

  private Answer aliases(Question question, List<SelectedInstance> usable) {
    Set<WireName> seen = new HashSet<>();
    List<Answer.Choice> choices = new ArrayList<>();
    for (SelectedInstance each : usable) {
      WireName target = endpoint(question, each).alias();
      if (target != null && !target.equals(question.name()) && seen.add(target)) {
        choices.add(choice(question, each, new RecordData.Cname(target), List.of()));
      }
    }
    return aliases.answer(question, choices);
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
      Endpoint endpoint = endpoint(question, each);
      InetAddress address = endpoint.primary();
      WireName node = nodeName(zone, each, endpoint);
      WireName target = node != null ? node : target(zone, each, endpoint);
      int port = Endpoint.port(instance.service().value(), settings.usesWan(each.datacenter()));
      if (target == null || !seen.add(new Location(target, port))) {
        continue;
      }
      List<ResourceRecord> glue = new ArrayList<>(2);
      if (address == null) {
        glue.addAll(aliases.glue(question, target));
        followed = true;
      } else {
        for (InetAddress at : node != null ? endpoint.addresses() : List.of(address)) {
          glue.add(record(each, target, new RecordData.Address(at)));
        }
      }
      RecordData srv = new RecordData.Srv(each.priority(), weight(instance), port, target);
      choices.add(choice(question, each, srv, glue));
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

  private Endpoint endpoint(Question question, SelectedInstance of) {
    return Endpoint.of(of.instance(), settings.usesWan(of.datacenter()), question.name());
  }

  /**
   * The name of the node as the target of an SRV record; null unless the instance has the IP
   * address that the node is registered with, and the name is a valid DNS name.
   */
  private static @Nullable WireName nodeName(Zone zone, SelectedInstance of, Endpoint endpoint) {
    Node node = of.instance().node().value();
    InetAddress address = endpoint.primary();
    return endpoint.ofNode() && address != null && address.equals(Addresses.literal(node.address()))
        ? NodeAnswers.name(node, zone, of.datacenter())
        : null;
  }

  /** Any other target: a name that contains the IP address, or else the alias. */
  private static @Nullable WireName target(Zone zone, SelectedInstance of, Endpoint endpoint) {
    InetAddress address = endpoint.primary();
    return address == null
        ? endpoint.alias()
        : WireName.below(AddressNames.label(address) + ".addr." + of.datacenter(), zone.apex());
  }

  private static Answer.Choice choice(
      Question question, SelectedInstance of, RecordData data, List<ResourceRecord> glue) {
    return new Answer.Choice(List.of(record(of, question.name(), data)), glue, of.rank());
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
