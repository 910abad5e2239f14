package io.discovery.migration.verbs;

import io.discovery.catalog.Command;
import io.discovery.command.ApiClient;
import io.discovery.command.JsonValues;
import io.discovery.command.Response;
import io.discovery.document.Value;
import io.discovery.migration.verbs.ImportRun.Outcome;
import java.nio.charset.StandardCharsets;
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

  private record Write(Value entry, Outcome outcome, String operation) {
    String key() {
      return JsonValues.text(entry, "Key");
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
    Map<String, Value> sessions = JsonEntries.by("ID", state.sessions);
    for (Value each : state.sessions) {
      run.omitted(
          "sessions: their clients renew them in Consul; here they create new ones, and all keys"
              + " are unlocked",
          JsonValues.text(each, "Name"));
    }
    Map<String, Value> existing = existing();
    for (Value each : state.keys) {
      String key = JsonValues.text(each, "Key");
      Value holder = sessions.get(JsonValues.text(each, "Session"));
      Value entry = content(each);
      Value ours = existing.get(key);
      Outcome outcome = Outcome.of(entry, ours == null ? null : content(ours));
      if (holder != null && JsonValues.text(holder, "Behavior").equals("delete")) {
        run.omitted("keys that are deleted when their session ends", key);
      } else if (key.indexOf('\ufffd') >= 0) {
        run.count(KIND, key, outcome, "the name is not valid UTF-8; rename the key in Consul");
      } else if (outcome == Outcome.EQUAL) {
        run.count(KIND, key, outcome, "");
      } else if (ours != null && !JsonValues.text(ours, "Session").isEmpty()) {
        run.omitted("keys that a session of discovery holds", key);
      } else {
        Value set = JsonEntries.with(entry, "Verb", JsonEntries.text("set"));
        add(
            new Write(
                entry, outcome, JsonValues.write(JsonEntries.with(JsonEntries.EMPTY, "KV", set))));
      }
    }
    flush();
  }

  private static Value content(Value entry) {
    return JsonEntries.only(entry, "Key", "Flags", "Value");
  }

  private Map<String, Value> existing() {
    Response answer = run.ours.send("GET", "/v1/kv/?recurse");
    answer.okOr(404);
    return answer.status() == 404
        ? Map.of()
        : JsonEntries.by("Key", JsonValues.items(answer.json()));
  }

  private void add(Write write) {
    int bytes = write.operation().getBytes(StandardCharsets.UTF_8).length;
    if (bytes > MAX_BATCH_BYTES) {
      // In Base64, a value of the largest size does not fit into a transaction.
      String flags = JsonValues.text(write.entry(), "Flags");
      String path =
          "/v1/kv/"
              + ApiClient.encodePath(write.key())
              + (flags.isEmpty() ? "" : "?flags=" + flags);
      byte[] value = Base64.getDecoder().decode(JsonValues.text(write.entry(), "Value"));
      run.count(KIND, write.key(), write.outcome(), run.put(path, value));
      return;
    }
    if (batch.size() == Command.Transaction.MAX_OPERATIONS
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
      run.count(KIND, each.key(), each.outcome(), written ? "" : send(List.of(each)));
    }
    batch.clear();
    batchBytes = 0;
  }

  private String send(List<Write> writes) {
    String body = "[" + String.join(",", writes.stream().map(Write::operation).toList()) + "]";
    return run.put(TRANSACTION, body.getBytes(StandardCharsets.UTF_8));
  }
}
