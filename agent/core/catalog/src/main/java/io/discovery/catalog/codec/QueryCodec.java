package io.discovery.catalog.codec;

import static io.discovery.catalog.codec.SnapshotCodec.versioned;

import io.discovery.catalog.Command;
import io.discovery.catalog.QueryCommands;
import io.discovery.catalog.queries.PreparedQuery;
import io.discovery.catalog.queries.QuerySelection;
import io.discovery.catalog.queries.QueryState;
import io.discovery.catalog.queries.QueryTemplate;
import io.discovery.catalog.values.Sha256;
import io.discovery.catalog.wire.Queries;
import io.discovery.catalog.wire.SnapshotRecord;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.pcollections.TreePMap;

/** Converts prepared queries to and from the messages of {@code queries.proto}. */
public final class QueryCodec {
  private QueryCodec() {}

  public static Queries.Change encode(Command.Query command) {
    Queries.Change.Builder change = Queries.Change.newBuilder();
    switch (command) {
      case QueryCommands.Create c -> change.setCreate(encode(c.query()));
      case QueryCommands.Update c -> change.setUpdate(encode(c.query()));
      case QueryCommands.Delete c -> change.setDelete(c.id());
      case QueryCommands.Declare c ->
          change.setDeclare(
              Queries.Declare.newBuilder()
                  .setServer(c.server())
                  .addAllQueries(c.queries().stream().map(QueryCodec::encode).toList())
                  .addAllBrokenFiles(c.brokenFiles()));
    }
    return change.build();
  }

  public static Queries.Query encode(PreparedQuery query) {
    QuerySelection s = query.selection();
    return Queries.Query.newBuilder()
        .setId(query.id())
        .setName(query.name())
        .setSession(query.session())
        .setTokenHash(query.tokenHash())
        .setTemplate(query.template().enabled())
        .setRegexp(query.template().regexp())
        .setRemoveEmptyTags(query.template().removeEmptyTags())
        .setTtl(query.ttl())
        .setTtlSeconds(query.ttlSeconds())
        .setFile(query.file())
        .setSelection(
            Queries.Selection.newBuilder()
                .setService(s.service())
                .setNearest(s.nearest())
                .addAllDatacenters(s.datacenters())
                .setMerge(s.merge())
                .setOnlyPassing(s.onlyPassing())
                .addAllIgnoredChecks(s.ignoredChecks())
                .setNear(s.near())
                .addAllTags(s.tags())
                .putAllNodeMeta(s.nodeMeta())
                .putAllServiceMeta(s.serviceMeta())
                .setConnect(s.connect())
                .addAllGiven(s.given()))
        .build();
  }

  public static Command.Query decode(Queries.Change m) {
    return switch (m.getCommandCase()) {
      case CREATE -> new QueryCommands.Create(decode(m.getCreate()));
      case UPDATE -> new QueryCommands.Update(decode(m.getUpdate()));
      case DELETE -> new QueryCommands.Delete(m.getDelete());
      case DECLARE ->
          new QueryCommands.Declare(
              m.getDeclare().getServer(),
              m.getDeclare().getQueriesList().stream().map(QueryCodec::decode).toList(),
              m.getDeclare().getBrokenFilesList());
      case COMMAND_NOT_SET ->
          throw new IllegalArgumentException(
              "the change was written by a newer version of discovery");
    };
  }

  private static PreparedQuery decode(Queries.Query m) {
    Queries.Selection s = m.getSelection();
    return new PreparedQuery(
        m.getId(),
        m.getName(),
        m.getSession(),
        m.getTokenHash(),
        new QueryTemplate(m.getTemplate(), m.getRegexp(), m.getRemoveEmptyTags()),
        new QuerySelection(
            s.getService(),
            s.getNearest(),
            s.getDatacentersList(),
            s.getMerge(),
            s.getOnlyPassing(),
            s.getIgnoredChecksList(),
            s.getNear(),
            s.getTagsList(),
            new TreeMap<>(s.getNodeMetaMap()),
            new TreeMap<>(s.getServiceMetaMap()),
            s.getConnect(),
            new TreeSet<>(s.getGivenList())),
        m.getTtl(),
        m.getTtlSeconds(),
        m.getFile());
  }

  /** Identifies the content of a query. Maps are sorted, so equal queries have equal bytes. */
  public static String digest(PreparedQuery query) {
    return Sha256.hex(encode(query).toByteArray());
  }

  /** One record for each query. */
  public static Stream<SnapshotRecord> records(QueryState state) {
    return state.byId().values().stream()
        .map(each ->
            versioned(each)
                .setQuery(
                    Queries.Stored.newBuilder()
                        .setQuery(encode(each.value()))
                        .putAllDeclarations(state.declarationsOf(each.value().id())))
                .build());
  }

  public static QueryState plus(QueryState state, SnapshotRecord record) {
    Queries.Stored m = record.getQuery();
    PreparedQuery query = decode(m.getQuery());
    // An archive may have been made by other means, and readers rely on valid templates.
    var _ = query.rendered(query.name());
    if (state.byId().size() >= QueryState.MAX_QUERIES
        || query.selection().nearest() < 0
        || (query.isNamed() && state.withName(query.name()) != null)) {
      throw new IllegalArgumentException("snapshot has an invalid prepared query");
    }
    return state.plus(versioned(record, query), TreePMap.from(m.getDeclarationsMap()));
  }
}
