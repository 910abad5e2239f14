package io.discovery.cli.kv;

import io.discovery.command.ApiClient;
import io.discovery.command.ApiVerb;
import io.discovery.command.Arguments;
import io.discovery.command.JsonValues;
import io.discovery.command.Response;
import io.discovery.document.Value;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code kv export}, in Consul's format. */
@Command(
    name = "export",
    description = {
      "Prints all keys below a prefix with their values as JSON.",
      "\"discovery kv import\" stores them, in this or another cluster."
    })
final class KvExportCommand extends ApiVerb {

  @Parameters(arity = "0..1", paramLabel = "KEY_OR_PREFIX")
  private String prefix = "";

  @Override
  protected void run() {
    String path = "/v1/kv/" + ApiClient.encodePath(Arguments.key(prefix)) + "?recurse=";
    Response answer = client().send("GET", path).okOr(404);
    List<String> entries =
        answer.status() == 404
            ? List.of()
            : JsonValues.items(answer.json()).stream().map(KvExportCommand::entry).toList();
    String text = entries.isEmpty() ? "[]" : "[\n" + String.join(",\n", entries) + "\n]";
    println(text);
  }

  private static String entry(Value of) {
    Value key = JsonValues.member(of, "Key");
    return "\t{\n\t\t\"key\": %s,\n\t\t\"flags\": %s,\n\t\t\"value\": \"%s\"\n\t}"
        .formatted(
            key == null ? "\"\"" : JsonValues.write(key),
            JsonValues.text(of, "Flags"),
            JsonValues.text(of, "Value"));
  }
}
