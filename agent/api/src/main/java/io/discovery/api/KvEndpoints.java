package io.discovery.api;

import io.discovery.backend.CatalogAccess;
import io.discovery.catalog.Command;
import io.discovery.catalog.KvEntry;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.Versioned;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** {@code /v1/kv}: keys and values. {@link Routes} assigns the methods and paths. */
final class KvEndpoints {
  private static final String MISSING = "Missing key name";
  private static final List<String> CONDITIONS = List.of("cas", "acquire", "release");

  private final CatalogAccess catalog;

  KvEndpoints(CatalogAccess catalog) {
    this.catalog = catalog;
  }

  /** Reads one entry, its raw value, all entries below a prefix, or only their keys. */
  CatalogRead read(HttpExchange exchange) {
    Query query = exchange.query();
    if (query.has("keys")) {
      String prefix = exchange.tail();
      String separator = query.text("separator");
      return CatalogRead.ofKeys(
          new Topic.KeyPrefix(prefix), (snapshot, out) -> keys(snapshot, prefix, separator, out));
    }
    if (query.has("recurse")) {
      String prefix = exchange.tail();
      return CatalogRead.ofKeys(
          new Topic.KeyPrefix(prefix), (snapshot, out) -> tree(snapshot, prefix, out));
    }
    String key = exchange.tail(MISSING);
    boolean raw = query.has("raw");
    return CatalogRead.ofKeys(new Topic.Key(key), (snapshot, out) -> one(snapshot, key, raw, out));
  }

  private static ResponseContent one(Snapshot snapshot, String key, boolean raw, JsonText out)
      throws IOException {
    @Nullable Versioned<KvEntry> found = snapshot.kv().get(key).orElse(null);
    if (found == null) {
      return ResponseContent.ABSENT;
    }
    if (raw) {
      return new ResponseContent(200, ResponseContent.Kind.RAW, found.value().value());
    }
    entry(out.list(), found);
    return ResponseContent.json(out.endList());
  }

  private static ResponseContent tree(Snapshot snapshot, String prefix, JsonText out)
      throws IOException {
    List<Versioned<KvEntry>> found = snapshot.kv().below(prefix);
    if (found.isEmpty()) {
      return ResponseContent.ABSENT;
    }
    out.list();
    for (Versioned<KvEntry> entry : found) {
      entry(out, entry);
    }
    return ResponseContent.json(out.endList());
  }

  /**
   * The keys below a prefix. Keys that are equal up to the first separator after the prefix are
   * listed once, cut after the separator.
   */
  private static ResponseContent keys(
      Snapshot snapshot, String prefix, String separator, JsonText out) throws IOException {
    List<Versioned<KvEntry>> found = snapshot.kv().below(prefix);
    // The root exists even if the store is empty.
    if (found.isEmpty() && !prefix.isEmpty()) {
      return ResponseContent.ABSENT;
    }
    out.list();
    @Nullable String last = null;
    for (Versioned<KvEntry> entry : found) {
      String key = entry.value().key();
      int cut = separator.isEmpty() ? -1 : key.indexOf(separator, prefix.length());
      String shown = cut < 0 ? key : key.substring(0, cut + separator.length());
      if (!shown.equals(last)) {
        out.text(shown);
      }
      last = shown;
    }
    return ResponseContent.json(out.endList());
  }

  static void entry(JsonText out, Versioned<KvEntry> versioned) throws IOException {
    KvEntry entry = versioned.value();
    out.object()
        .number("LockIndex", entry.lockIndex())
        .text("Key", entry.key())
        .unsigned("Flags", entry.flags())
        .base64("Value", entry.value());
    if (!entry.session().isEmpty()) {
      out.text("Session", entry.session());
    }
    out.number("CreateIndex", versioned.createIndex())
        .number("ModifyIndex", versioned.modifyIndex())
        .end();
  }

  /**
   * Stores the body under the key. With {@code acquire} or {@code release}, a session acquires or
   * releases the key.
   */
  void put(HttpExchange exchange) {
    String key = exchange.tail(MISSING);
    Query query = exchange.query();
    refuseConflict(query);
    @Nullable Long given = query.unsignedOfWrite("flags");
    long flags = given == null ? 0 : given;
    OptionalLong cas = cas(query);
    String session = session(query);
    exchange.body(
        HttpLimits.KV_BODY,
        value -> {
          if (query.has("acquire")) {
            lock(exchange, new Command.KvAcquire(key, value, flags, session));
          } else if (query.has("release")) {
            lock(exchange, new Command.KvRelease(key, value, flags, session));
          } else {
            submit(exchange, new Command.KvPut(key, value, flags, cas));
          }
        });
  }

  private static void refuseConflict(Query query) {
    List<String> given = new ArrayList<>();
    for (String name : CONDITIONS) {
      if (query.has(name)) {
        given.add("?" + name);
      }
    }
    if (given.size() > 1) {
      throw HttpProblem.bad("Conflicting flags: " + String.join(" and ", given) + ", choose one");
    }
  }

  private static String session(Query query) {
    for (String parameter : List.of("acquire", "release")) {
      if (query.has(parameter) && query.text(parameter).isEmpty()) {
        throw HttpProblem.asConsul(
            "missing session: write ?" + parameter + "= and the session's id");
      }
    }
    return query.text("acquire") + query.text("release");
  }

  /** Deletes one key, or all keys below a prefix. */
  void delete(HttpExchange exchange) {
    Query query = exchange.query();
    OptionalLong cas = cas(query);
    if (!query.has("recurse")) {
      submit(exchange, new Command.KvDelete(exchange.tail(MISSING), cas));
    } else if (cas.isPresent()) {
      throw HttpProblem.bad("Conflicting flags: ?cas= and ?recurse, choose one");
    } else {
      submit(exchange, new Command.KvDeleteTree(exchange.tail()));
    }
  }

  private static OptionalLong cas(Query query) {
    @Nullable Long index = query.unsignedOfWrite("cas");
    return index == null ? OptionalLong.empty() : OptionalLong.of(index);
  }

  private void submit(HttpExchange exchange, Command command) {
    submit(exchange, command, HttpProblem::bad);
  }

  private void lock(HttpExchange exchange, Command command) {
    submit(exchange, command, HttpProblem::asConsul);
  }

  private void submit(
      HttpExchange exchange, Command command, Function<String, HttpProblem> whenRefused) {
    exchange.after(
        exchange.submit(catalog, command),
        applied ->
            exchange.answer(
                switch (applied.result()) {
                  case Command.Result.Done done -> ResponseContent.TRUE;
                  case Command.Result.Conflict conflict -> ResponseContent.FALSE;
                  case Command.Result.Refused refused -> throw whenRefused.apply(refused.why());
                }));
  }
}
