package io.discovery.api;

import io.discovery.acl.CommandRequirements;
import io.discovery.backend.CatalogAccess;
import io.discovery.catalog.Command;
import io.discovery.catalog.FoldedNames;
import io.discovery.catalog.PreparedQuery;
import io.discovery.catalog.QueryChange;
import io.discovery.catalog.QueryCommands;
import io.discovery.catalog.Versioned;
import io.discovery.document.DocumentException;
import io.discovery.document.Fields;
import io.discovery.document.JsonDocument;
import io.discovery.document.Problem;
import io.discovery.document.Problems;
import io.discovery.localstate.query.QueryReader;
import io.discovery.raft.ReadConsistency;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Creates, replaces and deletes prepared queries. */
final class QueryWrites {
  private static final String LOOKUP = "Prepared Query lookup failed: ";

  private final CatalogAccess catalog;

  QueryWrites(CatalogAccess catalog) {
    this.catalog = catalog;
  }

  void create(HttpExchange exchange) {
    exchange.body(
        HttpLimits.BODY,
        body -> {
          QueryReader.Result read = read(body);
          if (!read.query().id().isEmpty()) {
            throw HttpProblem.asConsul(
                "ID must be empty when creating a new prepared query; to choose it, use PUT"
                    + " /v1/query/ID?create");
          }
          PreparedQuery query = valid(read.query(), read.refusals()).withId(newId());
          ResponseContent created =
              ResponseContent.json(exchange.json().object().text("ID", query.id()).end());
          submit(exchange, new QueryCommands.Create(query), created);
        });
  }

  private static String newId() {
    return UUID.randomUUID().toString();
  }

  /** With {@code ?create}, a query that does not exist is created under the id in the path. */
  void update(HttpExchange exchange) {
    String id = FoldedNames.fold(QueryReads.id(exchange, LOOKUP));
    boolean create = exchange.query().flag("create");
    exchange.body(
        HttpLimits.BODY,
        body -> {
          QueryReader.Result read = read(body.length == 0 ? new byte[] {'{', '}'} : body);
          withStored(
              exchange,
              id,
              stored -> {
                if (stored.isPresent()) {
                  Command update =
                      new QueryCommands.Update(replacing(exchange, read, stored.get().value()));
                  submit(exchange, update, ResponseContent.EMPTY);
                } else if (create) {
                  // An id is resolved before all names, so it could take over any of them.
                  exchange.require(CommandRequirements.WRITE_ALL_QUERIES);
                  PreparedQuery query = valid(read.query(), read.refusals()).withId(id);
                  submit(exchange, new QueryCommands.Create(query), ResponseContent.EMPTY);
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
            && exchange.grant().permitted().allows(QueryReads.MANAGEMENT);
    return keepsToken
        ? valid(read.query(), others).withId(stored.id()).withTokenHash(stored.tokenHash())
        : valid(read.query(), read.refusals()).withId(stored.id());
  }

  void delete(HttpExchange exchange) {
    String id = FoldedNames.fold(QueryReads.id(exchange, LOOKUP));
    withStored(
        exchange,
        id,
        stored -> {
          if (stored.isEmpty()) {
            throw HttpProblem.asConsul(QueryChange.missing(id));
          }
          submit(exchange, new QueryCommands.Delete(id), ResponseContent.EMPTY);
        });
  }

  /** The permission depends on the query's present name, which a follower may not know yet. */
  private void withStored(
      HttpExchange exchange,
      String id,
      HttpExchange.Callback<Optional<Versioned<PreparedQuery>>> then) {
    exchange.after(
        catalog.current(ReadConsistency.LEASE),
        _ -> then.accept(Optional.ofNullable(catalog.published().snapshot().queries().withId(id))));
  }

  private void submit(HttpExchange exchange, Command command, ResponseContent done) {
    exchange.after(
        exchange.submit(catalog, command),
        applied -> {
          if (applied.result() instanceof Command.Result.Refused refused) {
            throw HttpProblem.asConsul(refused.why());
          }
          exchange.answer(done);
        });
  }

  private static QueryReader.Result read(byte[] body) {
    Problems problems = new Problems(BodyProblems.SOURCE);
    try {
      Fields fields = Fields.of(JsonDocument.readObject(BodyProblems.SOURCE, body), problems);
      QueryReader.Result read = QueryReader.ofRequest(fields);
      fields.finish();
      if (!problems.none()) {
        throw undecoded(problems.all());
      }
      return read;
    } catch (DocumentException e) {
      throw undecoded(List.of(e.problem()));
    }
  }

  private static HttpProblem undecoded(List<Problem> problems) {
    return HttpProblem.bad("Request decode failed: " + BodyProblems.of(problems).responseText());
  }

  private static PreparedQuery valid(PreparedQuery query, List<QueryReader.Refusal> refusals) {
    if (!refusals.isEmpty()) {
      QueryReader.Refusal first = refusals.getFirst();
      throw HttpProblem.asConsul(first.category() + first.reason() + "; " + first.remedy());
    }
    return query;
  }
}
