package io.discovery.cli.kv;

import io.discovery.command.ApiClient;
import io.discovery.command.ApiException;
import io.discovery.command.ApiVerb;
import io.discovery.command.Arguments;
import io.discovery.command.JsonValues;
import io.discovery.document.DocumentException;
import io.discovery.document.JsonDocument;
import io.discovery.document.Value;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kv import}: stores the output of {@code kv export}. */
@Command(
    name = "import",
    description = {
      "Stores the output of \"discovery kv export\". Other keys are not changed.",
      "DATA is @FILE to read a file, - to read standard input, or the text itself."
    })
final class KvImportCommand extends ApiVerb {

  @Parameters(arity = "0..1", paramLabel = "DATA")
  private String data = "";

  @Option(names = "-prefix", paramLabel = "PREFIX", description = "Stores each key as PREFIX/KEY.")
  private String prefix = "";

  private record Entry(String key, String flags, byte[] value) {}

  @Override
  protected void run() throws IOException {
    if (data.isEmpty()) {
      throw new ApiException("Error! Missing DATA argument");
    }
    // All entries are parsed before the first is stored.
    List<Entry> entries = entries(Arguments.data(data));
    for (Entry each : entries) {
      String path =
          "/v1/kv/" + ApiClient.encodePath(each.key()) + "?flags=" + ApiClient.encode(each.flags());
      client().put(path, each.value());
      println("Imported: " + each.key());
    }
  }

  private List<Entry> entries(byte[] text) {
    Value read;
    try {
      read = JsonDocument.read("DATA", text, text.length);
    } catch (DocumentException e) {
      throw new ApiException("Cannot unmarshal data: " + e.getMessage());
    }
    if (!(read instanceof Value.Arr list)) {
      throw new ApiException("Cannot unmarshal data: expected a list, as \"kv export\" prints it");
    }
    List<Entry> entries = new ArrayList<>();
    for (Value each : list.items()) {
      String key = Arguments.key(JsonValues.text(each, "key"));
      String flags = JsonValues.text(each, "flags");
      if (key.isEmpty()) {
        throw new ApiException(
            "Cannot unmarshal data: entry " + (entries.size() + 1) + " has no \"key\"");
      }
      entries.add(new Entry(prefixed(key), flags.isEmpty() ? "0" : flags, value(key, each)));
    }
    return entries;
  }

  /** Joins with one slash. A slash at the end of the key stays, because it marks a folder. */
  private String prefixed(String key) {
    String folder = prefix.replaceAll("/+", "/").replaceAll("^/|/$", "");
    return folder.isEmpty() ? key : folder + "/" + key;
  }

  private static byte[] value(String key, Value of) {
    try {
      return Base64.getDecoder().decode(JsonValues.text(of, "value"));
    } catch (IllegalArgumentException e) {
      throw new ApiException("Cannot unmarshal data: the value of \"" + key + "\" is not base64");
    }
  }
}
