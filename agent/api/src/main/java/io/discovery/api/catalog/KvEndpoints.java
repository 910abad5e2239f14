package io.discovery.api.catalog;

import io.discovery.api.http.CatalogRead;
import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpLimits;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.Permission;
import io.discovery.api.http.Query;
import io.discovery.api.http.ResponseContent;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.model.KvJson.KeyJson;
import io.discovery.backend.CatalogAccess;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.kv.KvEntry;
import io.discovery.catalog.values.Versioned;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** {@code /v1/kv}: keys and values. */
public record KvEndpoints(CatalogAccess catalog) implements Endpoints {
  private static final String MISSING = "Missing key name";
  private static final List<String> CONDITIONS = List.of("cas", "acquire", "release");

  @Override
  public void addTo(Routes routes) {
    routes
        .at("/v1/kv/", Route.Scope.CLUSTER_OBJECTS)
        .read("", Permission.KEY_READ, this::read, "A key, or the keys below a prefix.")
        .put("", Permission.KEY_WRITE, this::put, "Writes, locks or unlocks a key.")
        .delete("", Permission.KEY_WRITE, this::delete, "Deletes a key or a prefix.");
  }

  /** Reads one entry, its raw value, all entries below a prefix, or only their keys. */
  private CatalogRead read(HttpExchange exchange) {
    Query query = exchange.query();
    if (query.has("keys")) {
      String prefix = exchange.tail();
      // Consul still takes its first, misspelled name.
      String separator = query.text(query.has("separator") ? "separator" : "seperator");
      return CatalogRead.ofKeys(
          new Topic.KeyPrefix(prefix), snapshot -> keys(snapshot, prefix, separator));
    }
    if (query.has("recurse")) {
      String prefix = exchange.tail();
      return CatalogRead.ofKeys(new Topic.KeyPrefix(prefix), snapshot -> tree(snapshot, prefix));
    }
    String key = exchange.tail(MISSING);
    boolean raw = query.has("raw");
    return CatalogRead.ofKeys(new Topic.Key(key), snapshot -> one(snapshot, key, raw));
  }

  private static Object one(Snapshot snapshot, String key, boolean raw) {
    @Nullable Versioned<KvEntry> found = snapshot.kv().get(key).orElse(null);
    if (found == null) {
      return ResponseContent.ABSENT;
    }
    if (raw) {
      return new ResponseContent(200, ResponseContent.Kind.RAW, found.value().value());
    }
    return List.of(KeyJson.of(found));
  }

  private static Object tree(Snapshot snapshot, String prefix) {
    List<Versioned<KvEntry>> found = snapshot.kv().below(prefix);
    return found.isEmpty() ? ResponseContent.ABSENT : found.stream().map(KeyJson::of);
  }

  /**
   * The keys below a prefix. Keys that are equal up to the first separator after the prefix are
   * listed once, cut after the separator.
   */
  private static Object keys(Snapshot snapshot, String prefix, String separator) {
    List<Versioned<KvEntry>> found = snapshot.kv().below(prefix);
    // The root exists even if the store is empty.
    if (found.isEmpty() && !prefix.isEmpty()) {
      return ResponseContent.ABSENT;
    }
    List<String> keys = new ArrayList<>();
    for (Versioned<KvEntry> entry : found) {
      String key = entry.value().key();
      int cut = separator.isEmpty() ? -1 : key.indexOf(separator, prefix.length());
      String shown = cut < 0 ? key : key.substring(0, cut + separator.length());
      if (keys.isEmpty() || !shown.equals(keys.getLast())) {
        keys.add(shown);
      }
    }
    return keys;
  }

  /**
   * Stores the body under the key. With {@code acquire} or {@code release}, a session acquires or
   * releases the key.
   */
  private void put(HttpExchange exchange) {
    String key = exchange.tail(MISSING);
    Query query = exchange.query();
    refuseConflict(query);
    long flags = query.unsignedOfWrite("flags").orElse(0);
    OptionalLong cas = query.unsignedOfWrite("cas");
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
    for (String condition : CONDITIONS) {
      if (query.has(condition)) {
        given.add("?" + condition);
      }
    }
    if (given.size() > 1) {
      throw HttpProblem.bad("Conflicting flags: " + String.join(" and ", given) + ", choose one");
    }
  }

  private static String session(Query query) {
    for (String parameter : List.of("acquire", "release")) {
      if (query.has(parameter) && query.text(parameter).isEmpty()) {
        throw HttpProblem.asConsul("missing session: write ?" + parameter + "=SESSION_ID");
      }
    }
    return query.text("acquire") + query.text("release");
  }

  /** Deletes one key, or all keys below a prefix. */
  private void delete(HttpExchange exchange) {
    Query query = exchange.query();
    OptionalLong cas = query.unsignedOfWrite("cas");
    if (!query.has("recurse")) {
      submit(exchange, new Command.KvDelete(exchange.tail(MISSING), cas));
    } else if (cas.isPresent()) {
      throw HttpProblem.bad("Conflicting flags: ?cas= and ?recurse, choose one");
    } else {
      submit(exchange, new Command.KvDeleteTree(exchange.tail()));
    }
  }

  private void submit(HttpExchange exchange, Command command) {
    exchange.write(catalog, command, HttpProblem::bad);
  }

  private void lock(HttpExchange exchange, Command command) {
    exchange.write(catalog, command, HttpProblem::asConsul);
  }
}
