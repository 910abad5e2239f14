package io.discovery.dns;

import io.discovery.catalog.Snapshot;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.dns.wire.RecordData;
import io.discovery.dns.wire.RecordType;
import io.discovery.dns.wire.ResourceRecord;
import io.discovery.dns.wire.WireName;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Lists the records of a zone, without its SOA record. It lists the names that the catalog implies
 * and asks {@link CatalogResolver} for each, so a secondary answers what an agent would answer.
 * Used once.
 */
public final class ZoneContent {
  /** The longest text, in characters; at three bytes each it fits into a message. */
  private static final int MAX_TEXT = 8192;

  private static final List<String> PROTOCOLS = List.of("tcp", "udp");

  private final DnsSettings settings;
  private final CatalogResolver resolver;
  private final NameGrammar grammar;
  private final Zone zone;
  private final Registry registry;
  private final int maxRecords;
  private final Consumer<ResourceRecord> out;
  private final Set<WireName> listed = new HashSet<>();

  public ZoneContent(
      DnsSettings settings,
      Zone zone,
      Registry registry,
      int maxRecords,
      Consumer<ResourceRecord> out) {
    this.settings = settings;
    this.resolver = new CatalogResolver(settings);
    this.grammar = new NameGrammar(settings);
    this.zone = zone;
    this.registry = registry;
    this.maxRecords = maxRecords;
    this.out = out;
  }

  /**
   * The index of the last change that may have changed the zones. Its lower 32 bits are their
   * serial, which increases in the arithmetic of RFC 1982. Permissions count, because they hide
   * names. So does a new leader: servers restart for new settings.
   */
  public static long index(Snapshot state) {
    return Math.max(
        Math.max(ZoneAnswers.index(state.registry()), state.acl().index()), state.termStart());
  }

  /** Passes each record to the consumer. */
  public void list() {
    // Secondaries send NOTIFY to port 53 of every name server except that of the SOA record.
    RecordData server = new RecordData.Ns(zone.primary());
    out.accept(new ResourceRecord(zone.apex(), settings.nodeTtlSeconds(), server));
    list(zone.primary(), RecordType.ANY);
    for (String datacenter : List.of("", "." + settings.datacenter())) {
      for (String node : registry.nodes().keySet()) {
        list(node + ".node" + datacenter, RecordType.A, RecordType.ANY);
      }
      for (String service : registry.services().keySet()) {
        service(service, datacenter);
      }
    }
  }

  private void service(String service, String datacenter) {
    String below = ".service" + datacenter;
    list(service + below, RecordType.A, RecordType.AAAA, RecordType.SRV);
    for (String protocol : PROTOCOLS) {
      list("_" + service + "._" + protocol + below, RecordType.SRV);
      list("_" + service + "._" + protocol + datacenter, RecordType.SRV);
    }
    Set<String> tags = new TreeSet<>();
    for (Instance instance : registry.instances(service)) {
      instance.service().value().tags().forEach(tag -> tags.add(FoldedNames.fold(tag)));
    }
    for (String tag : tags) {
      list(tag + "." + service + below, RecordType.A, RecordType.AAAA, RecordType.SRV);
      list("_" + service + "._" + tag + below, RecordType.SRV);
    }
  }

  private void list(String relative, int... types) {
    WireName name = WireName.below(relative, zone.apex());
    // In a zone, the label * would answer for all other names (RFC 4592).
    if (name != null && !("." + relative).contains(".*.")) {
      list(name, types);
    }
  }

  private void list(WireName name, int... types) {
    if (!listed.add(name)) {
      return;
    }
    Set<ResourceRecord> records = new LinkedHashSet<>();
    for (int type : types) {
      Answer answer = resolver.answer(name, type, new Lookup(_ -> registry));
      for (Answer.Choice choice : answer.choices()) {
        ResourceRecord record = choice.records().getFirst();
        if (record.data() instanceof RecordData.Cname) {
          // A name with an alias has no other record (RFC 1034 §3.6.2).
          emit(record);
          return;
        }
        records.add(record);
      }
    }
    int[] byType = new int[RecordType.ANY];
    for (ResourceRecord record : records) {
      boolean fits = !(record.data() instanceof RecordData.Txt t) || t.text().length() <= MAX_TEXT;
      if (fits && byType[record.data().type()]++ < maxRecords) {
        emit(record);
      }
    }
  }

  private void emit(ResourceRecord record) {
    out.accept(record);
    WireName target = record.data().target();
    // Every address has such a name, so only those are listed to which a record refers.
    if (target != null
        && grammar.parse(target, RecordType.ANY) instanceof QueryName.Address address
        && address.zone().equals(zone)) {
      list(target, RecordType.ANY);
    }
  }
}
