package io.discovery.cli.kv;

import io.discovery.api.http.PercentEncoding;
import io.discovery.api.model.KvJson.KeyJson;
import io.discovery.command.ApiVerb;
import io.discovery.command.Arguments;
import io.discovery.command.FormatOption;
import io.discovery.command.JsonList;
import io.discovery.command.Progress;
import java.util.Base64;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.core.io.JsonStringEncoder;

/** {@code kv export}, in Consul's format. */
@Command(
    name = "export",
    description = {
      "Prints all keys and values below a prefix, in JSON format.",
      "\"discovery kv import\" loads this output into the same or another cluster."
    })
final class KvExportCommand extends ApiVerb {

  @Mixin private FormatOption format;

  @Parameters(arity = "0..1", paramLabel = "KEY_OR_PREFIX")
  private String prefix = "";

  @Override
  protected void run() {
    format.requireKnown();
    JsonList list = new JsonList(out());
    String path = "/v1/kv/" + PercentEncoding.encodePath(Arguments.key(prefix)) + "?recurse=";
    try (Progress progress = Progress.besideOutput(err())) {
      var _ =
          client()
              .forEachIfFound(
                  path,
                  KeyJson.class,
                  progress.counting("Keys exported", key -> list.addText(entry(key))));
    }
    list.end();
  }

  private static String entry(KeyJson of) {
    String key = new String(JsonStringEncoder.getInstance().quoteAsCharArray(of.key()));
    return "\t{\n\t\t\"key\": \"%s\",\n\t\t\"flags\": %s,\n\t\t\"value\": \"%s\"\n\t}"
        .formatted(key, of.flags(), Base64.getEncoder().encodeToString(of.value()));
  }
}
