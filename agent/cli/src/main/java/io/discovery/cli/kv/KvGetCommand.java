package io.discovery.cli.kv;

import io.discovery.command.ApiClient;
import io.discovery.command.ApiException;
import io.discovery.command.ApiVerb;
import io.discovery.command.Arguments;
import io.discovery.command.Columns;
import io.discovery.command.JsonValues;
import io.discovery.command.Output;
import io.discovery.command.Response;
import io.discovery.document.Value;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kv get}. */
@Command(name = "get", description = "Prints the value of a key, or the keys below a prefix.")
final class KvGetCommand extends ApiVerb {

  @Parameters(arity = "0..1", paramLabel = "KEY_OR_PREFIX")
  private String key = "";

  @Option(
      names = "-detailed",
      description = "Also prints the indexes, flags and session of the key.")
  private boolean detailed;

  @Option(names = "-keys", description = "Prints the keys below the prefix.")
  private boolean keys;

  @Option(names = "-recurse", description = "Prints all keys and values below the prefix.")
  private boolean recurse;

  @Option(names = "-base64", description = "Prints values as base64.")
  private boolean base64;

  @Option(
      names = "-separator",
      description = "With -keys: lists keys up to this separator only; default /.")
  private String separator = "/";

  @Override
  protected void run() {
    String name = Arguments.key(key);
    String query = "";
    if (keys) {
      query = "?keys=&separator=" + ApiClient.encode(separator);
    } else if (recurse) {
      query = "?recurse=";
    } else if (name.isEmpty()) {
      throw new ApiException("Error! Missing KEY argument");
    }
    Response answer = client().send("GET", "/v1/kv/" + ApiClient.encodePath(name) + query);
    if (answer.status() == 404) {
      if (keys || recurse) {
        return;
      }
      throw new ApiException("Error! No key exists at: " + name);
    }
    answer.ok();
    Value found = answer.json();
    if (keys) {
      JsonValues.items(found).forEach(item -> println(JsonValues.text(item)));
      return;
    }
    boolean first = true;
    for (Value entry : JsonValues.items(found)) {
      if (detailed) {
        if (!first) {
          out().println();
        }
        details(entry).print(out());
      } else {
        out().print(recurse ? JsonValues.text(entry, "Key") + ":" : "");
        Output.print(value(entry), out());
        out().println();
      }
      first = false;
    }
  }

  private Columns details(Value entry) {
    String session = JsonValues.text(entry, "Session");
    Columns table = Columns.plain();
    table.row("CreateIndex", "   " + JsonValues.text(entry, "CreateIndex"));
    table.row("Flags", "   " + JsonValues.text(entry, "Flags"));
    table.row("Key", "   " + JsonValues.text(entry, "Key"));
    table.row("LockIndex", "   " + JsonValues.text(entry, "LockIndex"));
    table.row("ModifyIndex", "   " + JsonValues.text(entry, "ModifyIndex"));
    table.row("Session", "   " + (session.isEmpty() ? "-" : session));
    table.row("Value", "   " + new String(value(entry), StandardCharsets.UTF_8));
    return table;
  }

  private byte[] value(Value entry) {
    String encoded = JsonValues.text(entry, "Value");
    return base64
        ? encoded.getBytes(StandardCharsets.US_ASCII)
        : Base64.getDecoder().decode(encoded);
  }
}
