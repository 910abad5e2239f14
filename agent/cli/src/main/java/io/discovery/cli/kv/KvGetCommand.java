package io.discovery.cli.kv;

import io.discovery.api.model.KvJson.KeyJson;
import io.discovery.command.ApiClient;
import io.discovery.command.ApiException;
import io.discovery.command.ApiVerb;
import io.discovery.command.Arguments;
import io.discovery.command.Columns;
import io.discovery.command.Output;
import io.discovery.command.Response;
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
    if (answer.okOr(404).status() == 404 && !keys && !recurse) {
      throw new ApiException("Error! No key exists at: " + name);
    }
    if (keys) {
      answer.list(String.class).forEach(this::println);
      return;
    }
    boolean first = true;
    for (KeyJson entry : answer.list(KeyJson.class)) {
      if (detailed) {
        if (!first) {
          out().println();
        }
        details(entry).print(out());
      } else {
        out().print(recurse ? entry.key() + ":" : "");
        Output.print(value(entry), out());
        out().println();
      }
      first = false;
    }
  }

  private Columns details(KeyJson entry) {
    String session = entry.session();
    Columns table = Columns.plain();
    table.row("CreateIndex", "   " + entry.createIndex());
    table.row("Flags", "   " + entry.flags());
    table.row("Key", "   " + entry.key());
    table.row("LockIndex", "   " + entry.lockIndex());
    table.row("ModifyIndex", "   " + entry.modifyIndex());
    table.row("Session", "   " + (session.isEmpty() ? "-" : session));
    table.row("Value", "   " + new String(value(entry), StandardCharsets.UTF_8));
    return table;
  }

  private byte[] value(KeyJson entry) {
    return base64 ? Base64.getEncoder().encode(entry.value()) : entry.value();
  }
}
