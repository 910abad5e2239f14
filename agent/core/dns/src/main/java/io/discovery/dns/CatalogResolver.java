package io.discovery.dns;

import io.discovery.catalog.Topic;
import io.discovery.catalog.fleet.ServiceLookup;
import io.discovery.catalog.queries.PreparedQuery;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.dns.wire.RecordData;
import io.discovery.dns.wire.RecordType;
import io.discovery.dns.wire.ResourceRecord;
import io.discovery.dns.wire.ResponseCode;
import io.discovery.dns.wire.WireName;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Answers questions from the catalog; contains the rules that all kinds of names share. */
final class CatalogResolver {
  private final DnsSettings settings;
  private final NameGrammar grammar;
  private final ServiceAnswers services;
  private final NodeAnswers nodes;
  private final QueryAnswers queries;
  private final ZoneAnswers zones;
  private final ReverseAnswers reverses;

  /** The topic that records of the zone itself depend on: its name servers. */
  private final Topic zoneTopic;

  CatalogResolver(DnsSettings settings) {
    this.settings = settings;
    this.grammar = new NameGrammar(settings);
    Aliases aliases = new Aliases(this);
    this.services = new ServiceAnswers(settings, aliases);
    this.nodes = new NodeAnswers(settings, aliases);
    this.queries = new QueryAnswers(settings, services);
    this.zones = new ZoneAnswers(settings);
    this.reverses = new ReverseAnswers(settings, zones);
    this.zoneTopic = new Topic.OfService(settings.serverService());
  }

  /**
   * The answer to a question of class IN.
   *
   * @param lookup tells afterwards whether the answer is valid, or data must be fetched first
   */
  Answer answer(WireName name, int type, Lookup lookup) {
    return answer(name, type, lookup, Aliases.MAX_CHAIN);
  }

  /** The same, if only {@code chain} further names may be followed. */
  Answer answer(WireName name, int type, Lookup lookup, int chain) {
    QueryName asked = grammar.parse(name, type);
    if (asked instanceof QueryName.Query ofQuery
        && !isTransfer(type)
        && exists(ofQuery.datacenter(), lookup)) {
      PreparedQuery query = queries.resolve(ofQuery, lookup);
      if (query != null) {
        Question question =
            new Question(name, type, lookup.of(queries.topic(ofQuery, query)), lookup, chain);
        Answer answer =
            certain(queries.answer(question, ofQuery, query), ofQuery.datacenter(), question);
        return answer.choices().isEmpty() ? negative(answer, ofQuery.zone(), question) : answer;
      }
    }
    Topic topic = topic(asked, lookup);
    if (topic != null && asked instanceof QueryName.Service named) {
      lookup.asksFor(named.service(), named.datacenter(), ServiceLookup.Via.DNS);
    }
    Registry registry = topic == null ? lookup.ofAny(zoneTopic) : lookup.of(topic);
    Question question = new Question(name, type, registry, lookup, chain);
    return switch (asked) {
      case QueryName.Outside _ -> empty(ResponseCode.REFUSED);
      case QueryName.Reverse reverse -> reverses.answer(question, reverse);
      case QueryName.Inside inside -> answer(question, inside);
    };
  }

  /** The topic that must be known to answer for the name; null: none. */
  private @Nullable Topic topic(QueryName asked, Lookup lookup) {
    return switch (asked) {
      case QueryName.Apex _, QueryName.NameServers _ -> zoneTopic;
      case QueryName.Service s -> in(s.datacenter(), new Topic.OfService(s.service()), lookup);
      case QueryName.Node n -> in(n.datacenter(), new Topic.OfNode(n.node()), lookup);
      case QueryName.Reverse r -> new Topic.OfAddress(r.address().getHostAddress());
      case QueryName.Outside _,
          QueryName.Address _,
          QueryName.Branch _,
          QueryName.Query _,
          QueryName.Unknown _ ->
          null;
    };
  }

  private Answer answer(Question question, QueryName.Inside inside) {
    if (isTransfer(question.type())) {
      return empty(ResponseCode.NOTIMP);
    }
    Answer answer =
        inside instanceof QueryName.InDatacenter named
                && !exists(named.datacenter(), question.lookup())
            ? ofUnknownDatacenter(question)
            : inKnownDatacenter(question, inside);
    return answer.choices().isEmpty() ? negative(answer, inside.zone(), question) : answer;
  }

  private Answer inKnownDatacenter(Question question, QueryName.Inside inside) {
    return switch (inside) {
      case QueryName.Apex apex -> zones.apex(question, apex.zone());
      case QueryName.NameServers servers -> zones.nameServers(question, servers.zone());
      case QueryName.Service s -> certain(services.answer(question, s), s.datacenter(), question);
      case QueryName.Node n -> certain(nodes.answer(question, n), n.datacenter(), question);
      case QueryName.Address address -> ofLiteral(question, address);
      case QueryName.Branch _ -> empty(ResponseCode.NOERROR);
      // A query that exists has been answered before.
      case QueryName.Query q -> certain(empty(ResponseCode.NXDOMAIN), q.datacenter(), question);
      case QueryName.Unknown _ -> empty(ResponseCode.NXDOMAIN);
    };
  }

  private static boolean isTransfer(int type) {
    return type == RecordType.AXFR || type == RecordType.IXFR;
  }

  /** The topic in a datacenter; null if there is no such datacenter. */
  private @Nullable Topic in(String datacenter, Topic.Subscribable topic, Lookup lookup) {
    if (isLocal(datacenter)) {
      return topic;
    }
    return exists(datacenter, lookup) ? new Topic.Remote(datacenter, topic) : null;
  }

  private boolean exists(String datacenter, Lookup lookup) {
    return isLocal(datacenter)
        || lookup.datacenters().stream().anyMatch(each -> each.name().equals(datacenter));
  }

  private boolean isLocal(String datacenter) {
    return datacenter.isEmpty() || FoldedNames.fold(datacenter).equals(settings.datacenter());
  }

  private Answer ofLiteral(Question question, QueryName.Address name) {
    RecordData.Address data = new RecordData.Address(name.address());
    if (!RecordType.matches(question.type(), data.type())) {
      return empty(ResponseCode.NOERROR);
    }
    ResourceRecord record = new ResourceRecord(question.name(), settings.nodeTtlSeconds(), data);
    return Answer.of(List.of(new Answer.Choice(record)), new AnswerDependencies.None());
  }

  /** NXDOMAIN and NODATA contain the SOA record, so that they can be cached (RFC 2308 §3). */
  private Answer negative(Answer answer, Zone zone, Question question) {
    if (answer.code() == ResponseCode.SERVFAIL) {
      return answer;
    }
    return new Answer(
        answer.code(),
        List.of(),
        0,
        List.of(zones.authority(zone, question)),
        answer.dependencies());
  }

  /** Replaces a denial with a failure while this datacenter's catalog is incomplete. */
  private Answer certain(Answer answer, String datacenter, Question question) {
    return answer.code() == ResponseCode.NXDOMAIN
            && isLocal(datacenter)
            && !question.lookup().mayDeny()
        ? Answer.failure(question)
        : answer;
  }

  private static Answer ofUnknownDatacenter(Question question) {
    return question.lookup().knowsDatacenters()
        ? empty(ResponseCode.NXDOMAIN)
        : Answer.failure(question);
  }

  private static Answer empty(int code) {
    return Answer.empty(code, new AnswerDependencies.None());
  }

  /** The name outside the zones at which the alias or the SRV record of a choice ends, or null. */
  @Nullable WireName externalTarget(Answer.Choice choice) {
    List<ResourceRecord> last = choice.glue().isEmpty() ? choice.records() : choice.glue();
    WireName target = last.getLast().data().target();
    return target == null || isInside(target) ? null : target;
  }

  boolean isInside(WireName name) {
    return grammar.isInside(name);
  }
}
