package io.discovery.cli.kv;

import io.discovery.api.http.PercentEncoding;
import io.discovery.api.model.KvJson.KeyJson;
import io.discovery.command.ApiException;
import io.discovery.command.ApiVerb;
import io.discovery.command.Arguments;
import io.discovery.command.Columns;
import io.discovery.command.FormatOption;
import io.discovery.command.JsonList;
import io.discovery.command.Output;
import io.discovery.command.Progress;
import io.discovery.command.TerminalText;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kv get}. */
@Command(name = "get", description = "Prints the value of a key, or the keys below a prefix.")
final class KvGetCommand extends ApiVerb {
  private static final String READ = "Keys read";

  @Mixin private FormatOption format;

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
      description =
          "With -keys: lists keys only up to the next separator, like the entries of a directory."
              + " Default: \"/\".")
  private String separator = "/";

  private boolean first = true;

  @Override
  protected void run() {
    boolean json = format.isJson();
    String name = Arguments.key(key);
    String query = "";
    if (keys) {
      query = "?keys=&separator=" + PercentEncoding.encode(separator);
    } else if (recurse) {
      query = "?recurse=";
    } else if (name.isEmpty()) {
      throw new ApiException("Error! Missing KEY argument");
    }
    String path = "/v1/kv/" + PercentEncoding.encodePath(name) + query;
    JsonList list = new JsonList(out());
    Consumer<String> eachKey = json ? list::add : key -> println(TerminalText.name(out(), key));
    Consumer<KeyJson> eachEntry = !json ? this::print : recurse ? list::add : format::printJson;
    boolean found;
    if (!keys && !recurse && OddKeys.has(name)) {
      Optional<KeyJson> entry = new OddKeys(client()).get(name);
      entry.ifPresent(eachEntry);
      found = entry.isPresent();
    } else {
      try (Progress progress = Progress.besideOutput(err())) {
        found =
            keys
                ? client().forEachIfFound(path, String.class, progress.counting(READ, eachKey))
                : client().forEachIfFound(path, KeyJson.class, progress.counting(READ, eachEntry));
      }
    }
    if (!found && !keys && !recurse) {
      throw new ApiException("Error! No key exists at: " + name);
    }
    if (json && (keys || recurse)) {
      list.end();
    }
  }

  private void print(KeyJson entry) {
    if (detailed) {
      if (!first) {
        out().println();
      }
      details(entry).print(out());
    } else {
      out().print(recurse ? TerminalText.name(out(), entry.key()) + ":" : "");
      Output.print(value(entry), out());
      out().println();
    }
    first = false;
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
    table.row("Value", new Columns.Lines("   " + new String(value(entry), StandardCharsets.UTF_8)));
    return table;
  }

  private byte[] value(KeyJson entry) {
    return base64 ? Base64.getEncoder().encode(entry.value()) : entry.value();
  }
}
