package io.discovery.cli.kv;

import io.discovery.api.http.PercentEncoding;
import io.discovery.api.json.Json;
import io.discovery.command.ApiException;
import io.discovery.command.ApiVerb;
import io.discovery.command.Arguments;
import io.discovery.command.Progress;
import io.discovery.os.FileFailure;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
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

  /** An element of the list. */
  private record Exported(String key, String flags, Optional<String> value)
      implements Json.ExactNames {}

  private record Entry(String key, String flags, byte[] value) {}

  private long parsed;
  private long stored;

  @Override
  protected void run() {
    if (data.isEmpty()) {
      throw new ApiException("Error! Missing DATA argument");
    }
    // All entries are parsed before the first is stored. Only a file can be read twice for that.
    boolean isFile = data.startsWith("@") && Files.isRegularFile(Path.of(data.substring(1)));
    List<Entry> kept = new ArrayList<>();
    try (Progress progress = Progress.besideOutput(err())) {
      read(progress.counting("Keys checked", isFile ? _ -> {} : kept::add));
      long total = parsed;
      Consumer<Entry> store =
          each -> {
            store(each, total);
            progress.update(() -> "Keys imported: " + stored + " of " + total);
          };
      if (isFile) {
        read(store);
      } else {
        kept.forEach(store);
      }
    }
  }

  private void store(Entry entry, long total) {
    String path =
        "/v1/kv/"
            + PercentEncoding.encodePath(entry.key())
            + "?flags="
            + PercentEncoding.encode(entry.flags());
    try {
      if (OddKeys.has(entry.key()) && entry.flags().matches("[0-9]+")) {
        new OddKeys(client()).put(entry.key(), entry.flags(), entry.value());
      } else {
        client().put(path, entry.value());
      }
    } catch (ApiException e) {
      throw new ApiException(
          "Error! Failed writing data for key %s%s, after %d of %d keys were imported: %s"
              .formatted(entry.key(), source(), stored, total, e.getMessage()));
    }
    stored++;
    println("Imported: " + entry.key());
  }

  private void read(Consumer<Entry> each) {
    parsed = 0;
    try (InputStream in = open()) {
      Json.readEach(in, Exported.class, exported -> each.accept(entry(exported)));
    } catch (IllegalArgumentException e) {
      throw invalid(
          e.getMessage()
              + "; the data must be a JSON list in the format of \"discovery kv export\"");
    } catch (IOException e) {
      throw new ApiException("Error! Failed to read file: " + FileFailure.why(e) + unnamed(e));
    }
  }

  /** The system names the file if it cannot be opened, but not if it cannot be read. */
  private String unnamed(IOException e) {
    return e instanceof FileSystemException ? "" : source();
  }

  private InputStream open() throws IOException {
    if (data.equals("-")) {
      return System.in;
    }
    return data.startsWith("@")
        ? Files.newInputStream(Path.of(data.substring(1)))
        : new ByteArrayInputStream(data.getBytes(StandardCharsets.UTF_8));
  }

  private String source() {
    if (data.equals("-")) {
      return " in standard input";
    }
    return data.startsWith("@") ? " in " + data.substring(1) : "";
  }

  private ApiException invalid(String why) {
    return new ApiException("Cannot unmarshal data" + source() + ": " + why);
  }

  private Entry entry(Exported of) {
    parsed++;
    String key = Arguments.key(of.key());
    if (key.isEmpty()) {
      throw invalid("entry " + parsed + " has no \"key\"");
    }
    // A misspelled member must not empty a key.
    if (of.value().isEmpty() && !key.endsWith("/")) {
      throw invalid("the key \"" + key + "\" has no \"value\"; for an empty one, write \"\"");
    }
    byte[] value;
    try {
      value = Base64.getDecoder().decode(of.value().orElse(""));
    } catch (IllegalArgumentException e) {
      throw invalid("the value of \"" + key + "\" is not base64");
    }
    return new Entry(prefixed(key), of.flags().isEmpty() ? "0" : of.flags(), value);
  }

  /** Joins with one slash. A slash at the end of the key stays, because it marks a folder. */
  private String prefixed(String key) {
    String folder = prefix.replaceAll("/+", "/").replaceAll("^/|/$", "");
    return folder.isEmpty() ? key : folder + "/" + key;
  }
}
