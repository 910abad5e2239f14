package io.discovery.migration.verbs;

import io.discovery.api.http.PercentEncoding;
import io.discovery.api.json.Json;
import io.discovery.api.json.Json.OmitEmpty;
import io.discovery.catalog.Command;
import io.discovery.migration.verbs.ConsulState.KeyEntry;
import io.discovery.migration.verbs.ConsulState.Session;
import io.discovery.migration.verbs.ImportRun.Outcome;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** Imports the keys as Consul would have them if all its sessions ended now. */
final class KeyImport {
  private static final String KIND = "keys";
  private static final String TRANSACTION = "/v1/txn";

  /** Largest body of a transaction, less room for its brackets and commas. */
  private static final int MAX_BATCH_BYTES = (512 << 10) - 128;

  private record Operation(
      String verb, String key, @OmitEmpty BigInteger flags, @OmitEmpty String value) {
    static Operation set(KeyEntry of) {
      return new Operation("set", of.key(), of.flags(), of.value());
    }
  }

  private record Write(Operation set, Outcome outcome) {
    Map<String, Operation> json() {
      return Map.of("KV", set);
    }
  }

  private final ImportRun run;
  private final List<Write> batch = new ArrayList<>();
  private int batchBytes;

  KeyImport(ImportRun run) {
    this.run = run;
  }

  void copy(ConsulState state) {
    run.kinds(KIND);
    Map<String, Session> sessions = ImportRun.by(Session::id, state.sessions);
    for (Session each : state.sessions) {
      run.omitted(
          "sessions: clients must create new sessions in discovery, and all keys are imported"
              + " unlocked",
          each.name());
    }
    Map<String, KeyEntry> existing =
        ImportRun.by(
            KeyEntry::key, run.ours.send("GET", "/v1/kv/?recurse").okOr(404).list(KeyEntry.class));
    for (KeyEntry each : state.keys) {
      String key = each.key();
      Session holder = sessions.get(each.session());
      KeyEntry ours = existing.get(key);
      Outcome outcome = Outcome.of(Operation.set(each), ours == null ? null : Operation.set(ours));
      if (holder != null && holder.behavior().equals("delete")) {
        run.omitted("temporary keys: Consul deletes them when their session ends", key);
      } else if (key.indexOf('\ufffd') >= 0) {
        run.count(KIND, key, outcome, "the name is not valid UTF-8; rename the key in Consul");
      } else if (outcome == Outcome.EQUAL) {
        run.count(KIND, key, outcome, "");
      } else if (ours != null && !ours.session().isEmpty()) {
        run.omitted("keys that are locked in the discovery cluster", key);
      } else if (!run.refusesToReplace(KIND, key, outcome)) {
        add(new Write(Operation.set(each), outcome));
      }
    }
    flush();
  }

  private void add(Write write) {
    int bytes = Json.write(write.json()).length;
    if (bytes > MAX_BATCH_BYTES) {
      // In Base64, a value of the largest size does not fit into a transaction.
      Operation set = write.set();
      String path = "/v1/kv/" + PercentEncoding.encodePath(set.key()) + "?flags=" + set.flags();
      byte[] value = Base64.getDecoder().decode(set.value());
      run.count(KIND, set.key(), write.outcome(), run.put(path, value));
      return;
    }
    if (batch.size() == Command.Transaction.BATCH_OPERATIONS
        || batchBytes + bytes > MAX_BATCH_BYTES) {
      flush();
    }
    batch.add(write);
    batchBytes += bytes;
  }

  private void flush() {
    boolean written = batch.isEmpty() || send(batch).isEmpty();
    for (Write each : batch) {
      // One key that is refused must not take the others along.
      run.count(KIND, each.set().key(), each.outcome(), written ? "" : send(List.of(each)));
    }
    batch.clear();
    batchBytes = 0;
  }

  private String send(List<Write> writes) {
    return run.put(TRANSACTION, Json.write(writes.stream().map(Write::json)));
  }
}
