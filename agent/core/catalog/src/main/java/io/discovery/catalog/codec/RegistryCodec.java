package io.discovery.catalog.codec;

import static io.discovery.catalog.codec.SnapshotCodec.versioned;

import io.discovery.catalog.Command;
import io.discovery.catalog.registry.AddressIndex;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.InstanceKey;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.NodeCoordinate;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.registry.ServiceAddress;
import io.discovery.catalog.registry.ServiceEntry;
import io.discovery.catalog.registry.Weights;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.catalog.values.Versioned;
import io.discovery.catalog.wire.NodeRecord;
import io.discovery.catalog.wire.NodeScoped;
import io.discovery.catalog.wire.ServiceIndex;
import io.discovery.catalog.wire.SnapshotHeader;
import io.discovery.catalog.wire.SnapshotRecord;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.pcollections.PSortedMap;

/** Converts nodes, services and checks to and from the messages of {@code catalog.proto}. */
public final class RegistryCodec {
  private RegistryCodec() {}

  /**
   * Instances repeat most of their texts, which would take half their memory. During a restore a
   * server holds up to three states: the present one, the new one, and one that it still writes to
   * a snapshot.
   */
  private static List<String> interned(List<String> texts) {
    String[] shared = new String[texts.size()];
    Arrays.setAll(shared, i -> texts.get(i).intern());
    return List.of(shared);
  }

  private static SortedMap<String, String> interned(Map<String, String> texts) {
    if (texts.isEmpty()) {
      return Collections.emptySortedMap();
    }
    SortedMap<String, String> shared = new TreeMap<>();
    texts.forEach((key, text) -> shared.put(key.intern(), text.intern()));
    return shared;
  }

  public static io.discovery.catalog.wire.Node encode(Node n) {
    return io.discovery.catalog.wire.Node.newBuilder()
        .setName(n.name())
        .setId(n.id())
        .setAddress(n.address())
        .putAllTaggedAddresses(n.taggedAddresses())
        .putAllMeta(n.meta())
        .build();
  }

  public static Node decode(io.discovery.catalog.wire.Node m) {
    return new Node(
        m.getName().intern(),
        m.getId().intern(),
        m.getAddress().intern(),
        interned(m.getTaggedAddressesMap()),
        interned(m.getMetaMap()));
  }

  static io.discovery.catalog.wire.Coordinate encode(NodeCoordinate p) {
    return io.discovery.catalog.wire.Coordinate.newBuilder()
        .addAllVector(p.vector())
        .setError(p.error())
        .setAdjustment(p.adjustment())
        .setHeight(p.height())
        .build();
  }

  public static NodeCoordinate decode(io.discovery.catalog.wire.Coordinate m) {
    return new NodeCoordinate(m.getVectorList(), m.getError(), m.getAdjustment(), m.getHeight());
  }

  public static io.discovery.catalog.wire.Service encode(Service s) {
    io.discovery.catalog.wire.Service.Builder b =
        io.discovery.catalog.wire.Service.newBuilder()
            .setId(s.id())
            .setName(s.name())
            .addAllTags(s.tags())
            .setAddress(s.address())
            .setPort(s.port())
            .putAllMeta(s.meta())
            .setPassingWeight(s.weights().passing())
            .setWarningWeight(s.weights().warning())
            .setEnableTagOverride(s.enableTagOverride());
    s.taggedAddresses()
        .forEach((role, at) ->
            b.putTaggedAddresses(
                role,
                io.discovery.catalog.wire.ServiceAddress.newBuilder()
                    .setAddress(at.address())
                    .setPort(at.port())
                    .build()));
    return b.build();
  }

  public static Service decode(io.discovery.catalog.wire.Service m) {
    TreeMap<String, ServiceAddress> tagged = new TreeMap<>();
    for (var e : m.getTaggedAddressesMap().entrySet()) {
      tagged.put(
          e.getKey().intern(),
          new ServiceAddress(e.getValue().getAddress().intern(), e.getValue().getPort()));
    }
    return new Service(
        m.getId().intern(),
        m.getName().intern(),
        interned(m.getTagsList()),
        m.getAddress().intern(),
        m.getPort(),
        tagged,
        interned(m.getMetaMap()),
        new Weights(m.getPassingWeight(), m.getWarningWeight()),
        m.getEnableTagOverride());
  }

  public static io.discovery.catalog.wire.Check encode(Check c) {
    var m = io.discovery.catalog.wire.Check.newBuilder();
    if (c.decision() instanceof Check.Decision(String author, long until, boolean drains)) {
      m.setDecision(
          io.discovery.catalog.wire.Check.Decision.newBuilder()
              .setAuthor(author)
              .setUntil(until)
              .setDrains(drains));
    }
    return m.setId(c.id())
        .setName(c.name())
        .setStatus(encode(c.status()))
        .setNotes(c.notes())
        .setOutput(c.output())
        .setServiceId(c.serviceId())
        .setServiceName(c.serviceName())
        .addAllServiceTags(c.serviceTags())
        .setType(c.type())
        .setDefinitionDigest(c.definitionDigest())
        .setExternalDefinition(c.externalDefinition())
        .build();
  }

  public static Check decode(io.discovery.catalog.wire.Check m) {
    var decision = m.getDecision();
    return new Check(
        m.getId().intern(),
        m.getName().intern(),
        decode(m.getStatus()),
        m.getNotes().intern(),
        m.getOutput().intern(),
        m.getServiceId().intern(),
        m.getServiceName().intern(),
        interned(m.getServiceTagsList()),
        m.getType().intern(),
        m.getDefinitionDigest(),
        m.getExternalDefinition(),
        m.hasDecision()
            ? new Check.Decision(decision.getAuthor(), decision.getUntil(), decision.getDrains())
            : null);
  }

  private static io.discovery.catalog.wire.CheckStatus encode(CheckStatus status) {
    return switch (status) {
      case PASSING -> io.discovery.catalog.wire.CheckStatus.CHECK_STATUS_PASSING;
      case WARNING -> io.discovery.catalog.wire.CheckStatus.CHECK_STATUS_WARNING;
      case CRITICAL -> io.discovery.catalog.wire.CheckStatus.CHECK_STATUS_CRITICAL;
    };
  }

  private static CheckStatus decode(io.discovery.catalog.wire.CheckStatus status) {
    return switch (status) {
      case CHECK_STATUS_PASSING -> CheckStatus.PASSING;
      case CHECK_STATUS_WARNING -> CheckStatus.WARNING;
      case CHECK_STATUS_CRITICAL -> CheckStatus.CRITICAL;
      case CHECK_STATUS_UNSPECIFIED, UNRECOGNIZED ->
          throw new IllegalArgumentException("a check without a known status");
    };
  }

  public static io.discovery.catalog.wire.Register encode(Command.Register c) {
    var m =
        io.discovery.catalog.wire.Register.newBuilder()
            .setNode(encode(c.node()))
            .setKeepNode(c.keepNode());
    c.services().forEach(service -> m.addServices(encode(service)));
    c.checks().forEach(check -> m.addChecks(encode(check)));
    return m.build();
  }

  public static Command decode(io.discovery.catalog.wire.Register m) {
    List<Service> services = new ArrayList<>();
    m.getServicesList().forEach(service -> services.add(decode(service)));
    List<Check> checks = new ArrayList<>();
    m.getChecksList().forEach(check -> checks.add(decode(check)));
    return new Command.Register(decode(m.getNode()), m.getKeepNode(), services, checks);
  }

  public static io.discovery.catalog.wire.UpdateCoordinate encode(Command.UpdateCoordinate c) {
    return io.discovery.catalog.wire.UpdateCoordinate.newBuilder()
        .setNode(c.node())
        .setPlace(encode(c.coordinate()))
        .build();
  }

  /** The records of a snapshot: each node with its entries, then the index of each service. */
  public static List<Stream<SnapshotRecord>> records(Registry registry) {
    return List.of(
        registry.nodes().values().stream().flatMap(RegistryCodec::onNode),
        registry.services().values().stream().map(RegistryCodec::indexRecord));
  }

  public static long recordCount(Registry registry) {
    long records = registry.services().size();
    for (NodeEntry entry : registry.nodes().values()) {
      records += 1L + entry.services().size() + entry.checks().size();
    }
    return records;
  }

  private static SnapshotRecord indexRecord(ServiceEntry service) {
    var index = ServiceIndex.newBuilder().setName(service.name()).setIndex(service.index());
    return SnapshotRecord.newBuilder().setServiceIndex(index).build();
  }

  private static Stream<SnapshotRecord> onNode(NodeEntry entry) {
    String name = entry.node().value().name();
    NodeRecord.Builder record =
        NodeRecord.newBuilder().setNode(encode(entry.node().value())).setIndex(entry.index());
    NodeCoordinate coordinate = entry.coordinate();
    if (coordinate != null) {
      record.setPlace(encode(coordinate));
    }
    SnapshotRecord node = versioned(entry.node()).setNode(record).build();
    Stream<SnapshotRecord> services =
        entry.services().values().stream().map(s -> serviceRecord(name, s));
    Stream<SnapshotRecord> checks = entry.checks().values().stream().map(c -> checkRecord(name, c));
    return Stream.of(Stream.of(node), services, checks).flatMap(part -> part);
  }

  public static SnapshotRecord serviceRecord(String node, Versioned<Service> service) {
    var on = NodeScoped.newBuilder().setNode(node).setService(encode(service.value()));
    return versioned(service).setService(on).build();
  }

  public static SnapshotRecord checkRecord(String node, Versioned<Check> check) {
    var on = NodeScoped.newBuilder().setNode(node).setCheck(encode(check.value()));
    return versioned(check).setCheck(on).build();
  }

  /** Decodes a registry from the records of a snapshot, in their order. Used by one thread. */
  public static final class Reader {
    private PSortedMap<String, NodeEntry> nodes;
    private PSortedMap<String, ServiceEntry> services;
    private AddressIndex addresses;

    /** Continues from what was decoded so far. */
    public Reader(Registry decoded) {
      nodes = decoded.nodes();
      services = decoded.services();
      addresses = decoded.addresses();
    }

    public void node(SnapshotRecord record) {
      NodeRecord m = record.getNode();
      Node node = decode(m.getNode());
      nodes =
          nodes.plus(
              FoldedNames.fold(node.name()),
              NodeEntry.fresh(versioned(record, node), m.getIndex())
                  .withCoordinate(m.hasPlace() ? decode(m.getPlace()) : null));
      addresses = addresses.plus(AddressIndex.entries(node));
    }

    public void service(SnapshotRecord record) {
      Service service = decode(record.getService().getService());
      NodeEntry on = on(record.getService().getNode());
      String node = FoldedNames.fold(on.node().value().name());
      nodes = nodes.plus(node, on.withService(versioned(record, service), on.index()));
      String folded = FoldedNames.fold(service.name());
      ServiceEntry entry = services.getOrDefault(folded, ServiceEntry.fresh(service.name()));
      services = services.plus(folded, entry.plus(new InstanceKey(node, service.id()), 0));
      addresses = addresses.plus(AddressIndex.entries(node, service));
    }

    public void check(SnapshotRecord record) {
      Check check = decode(record.getCheck().getCheck());
      NodeEntry on = on(record.getCheck().getNode());
      nodes =
          nodes.plus(
              FoldedNames.fold(on.node().value().name()),
              on.withCheck(versioned(record, check), on.index()));
    }

    public void serviceIndex(ServiceIndex m) {
      String folded = FoldedNames.fold(m.getName());
      ServiceEntry entry = services.get(folded);
      if (entry == null) {
        throw new IllegalArgumentException("snapshot names a service without instances");
      }
      services =
          services.plus(folded, new ServiceEntry(m.getName(), entry.instances(), m.getIndex()));
    }

    /** Replaces a decoded record as a change of health does. Returns false for any other change. */
    public boolean replace(SnapshotRecord old, SnapshotRecord next) {
      if (old.hasCheck()
          && next.hasCheck()
          && old.getCheck().getNode().equals(next.getCheck().getNode())
          && old.getCheck().getCheck().getId().equals(next.getCheck().getCheck().getId())) {
        check(next);
        return true;
      }
      if (old.hasServiceIndex()
          && next.hasServiceIndex()
          && old.getServiceIndex().getName().equals(next.getServiceIndex().getName())) {
        serviceIndex(next.getServiceIndex());
        return true;
      }
      return false;
    }

    private NodeEntry on(String node) {
      NodeEntry entry = nodes.get(FoldedNames.fold(node));
      if (entry == null) {
        throw new IllegalArgumentException(
            "the snapshot refers to a node that it does not contain");
      }
      return entry;
    }

    /** The registry decoded so far, with the indexes of the header. */
    public Registry finish(SnapshotHeader h) {
      return new Registry(
          nodes,
          services,
          addresses,
          h.getNodesIndex(),
          h.getServicesIndex(),
          h.getChecksIndex(),
          h.getNodeFloor(),
          h.getServiceFloor());
    }
  }
}
