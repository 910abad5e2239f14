package io.discovery.queries;

import io.discovery.acl.CommandRequirements;
import io.discovery.api.http.BodyProblems;
import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpLimits;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.Permission;
import io.discovery.api.http.ResponseContent;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.model.KvJson.Created;
import io.discovery.backend.CatalogAccess;
import io.discovery.catalog.Command;
import io.discovery.catalog.QueryCommands;
import io.discovery.catalog.change.QueryChange;
import io.discovery.catalog.queries.PreparedQuery;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.catalog.values.Versioned;
import io.discovery.localstate.query.QueryReader;
import io.discovery.raft.ReadConsistency;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/** Creates, replaces and deletes prepared queries. */
record QueryWrites(CatalogAccess catalog) implements Endpoints {
  private static final String LOOKUP = "Prepared Query lookup failed: ";

  @Override
  public void addTo(Routes routes) {
    routes
        .at("/v1/query", Route.Scope.CLUSTER_OBJECTS)
        .post("", Permission.QUERY_WRITE, this::create, "Creates a prepared query.")
        .put("/", Permission.QUERY_WRITE, this::update, "Replaces a prepared query.")
        .delete("/", Permission.QUERY_WRITE, this::delete, "Deletes a prepared query.");
  }

  private void create(HttpExchange exchange) {
    exchange.body(
        HttpLimits.BODY,
        body -> {
          QueryReader.Result read = read(body);
          if (!read.query().id().isEmpty()) {
            throw HttpProblem.asConsul(
                "ID must be empty when creating a new prepared query; to choose the ID, use PUT"
                    + " /v1/query/ID?create");
          }
          PreparedQuery query =
              valid(read.query(), read.refusals()).withId(UUID.randomUUID().toString());
          submit(
              exchange,
              new QueryCommands.Create(query),
              () -> exchange.json(new Created(query.id())));
        });
  }

  /** With {@code ?create}, a query that does not exist is created under the id in the path. */
  private void update(HttpExchange exchange) {
    boolean create = exchange.query().flag("create");
    exchange.body(
        HttpLimits.BODY,
        body -> {
          QueryReader.Result read = read(BodyProblems.orEmpty(body));
          String id = FoldedNames.fold(QueryReads.id(exchange, LOOKUP));
          withStored(
              exchange,
              id,
              stored -> {
                if (stored.isPresent()) {
                  Command update =
                      new QueryCommands.Update(replacing(exchange, read, stored.get().value()));
                  submit(exchange, update);
                } else if (create) {
                  // An id is resolved before all names, so it could take over any of them.
                  exchange.require(CommandRequirements.WRITE_ALL_QUERIES);
                  PreparedQuery query = valid(read.query(), read.refusals()).withId(id);
                  submit(exchange, new QueryCommands.Create(query));
                } else {
                  throw HttpProblem.asConsul(QueryChange.missing(id));
                }
              });
        });
  }

  /**
   * Consul shows the secret to a management token, which can so read, edit and write a query. Here
   * only a hash is stored, so such a client keeps the token by writing what it was shown.
   */
  private static PreparedQuery replacing(
      HttpExchange exchange, QueryReader.Result read, PreparedQuery stored) {
    List<QueryReader.Refusal> others =
        read.refusals().stream().filter(each -> !each.key().equals("token")).toList();
    boolean keepsToken =
        others.size() < read.refusals().size()
            && stored.hasToken()
            && exchange.grant().permitted().allows(Permission.TO_MANAGE);
    return keepsToken
        ? valid(read.query(), others).withId(stored.id()).withTokenHash(stored.tokenHash())
        : valid(read.query(), read.refusals()).withId(stored.id());
  }

  private void delete(HttpExchange exchange) {
    String id = FoldedNames.fold(QueryReads.id(exchange, LOOKUP));
    withStored(
        exchange,
        id,
        stored -> {
          if (stored.isEmpty()) {
            throw HttpProblem.asConsul(QueryChange.missing(id));
          }
          submit(exchange, new QueryCommands.Delete(id));
        });
  }

  /** The permission depends on the query's present name, which a follower may not know yet. */
  private void withStored(
      HttpExchange exchange, String id, Consumer<Optional<Versioned<PreparedQuery>>> then) {
    exchange.after(
        catalog.current(ReadConsistency.LEASE),
        _ -> then.accept(Optional.ofNullable(catalog.published().snapshot().queries().withId(id))));
  }

  private void submit(HttpExchange exchange, Command command) {
    submit(exchange, command, () -> exchange.answer(ResponseContent.EMPTY));
  }

  private void submit(HttpExchange exchange, Command command, Runnable done) {
    exchange.after(
        exchange.submit(catalog, command),
        applied -> {
          if (applied.result() instanceof Command.Result.Refused refused) {
            throw HttpProblem.asConsul(refused.why());
          }
          done.run();
        });
  }

  private static QueryReader.Result read(byte[] body) {
    return BodyProblems.read(
        body,
        fields -> {
          QueryReader.Result read = QueryReader.ofRequest(fields);
          fields.finish();
          if (!fields.problems().none()) {
            throw BodyProblems.undecoded(fields.problems().all());
          }
          return read;
        });
  }

  private static PreparedQuery valid(PreparedQuery query, List<QueryReader.Refusal> refusals) {
    if (!refusals.isEmpty()) {
      QueryReader.Refusal first = refusals.getFirst();
      throw HttpProblem.asConsul(first.category() + first.reason() + "; " + first.remedy());
    }
    return query;
  }
}
