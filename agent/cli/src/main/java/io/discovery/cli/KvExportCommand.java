package io.discovery.cli;

import io.discovery.command.ApiClient;
import io.discovery.command.HttpOptions;
import io.discovery.document.Value;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code kv export}, in Consul's format. */
@Command(
    name = "export",
    description = {
      "Prints all keys below a prefix with their values as JSON.",
      "\"discovery kv import\" stores them, in this or another cluster."
    })
final class KvExportCommand implements Callable<Integer> {
  @Mixin private HttpOptions http;
  @Spec private CommandSpec spec;

  @Parameters(arity = "0..1", paramLabel = "KEY_OR_PREFIX", defaultValue = "")
  private String prefix;

  @Override
  public Integer call() {
    String path = "/v1/kv/" + ApiClient.encodePath(KvCommand.key(prefix)) + "?recurse=";
    ApiClient.Answer answer = http.client().send("GET", path, null);
    if (answer.status() != 200 && answer.status() != 404) {
      throw ApiClient.refused(answer);
    }
    List<String> entries =
        answer.status() == 404
            ? List.of()
            : Json.items(ApiClient.parse(answer)).stream().map(KvExportCommand::entry).toList();
    String text = entries.isEmpty() ? "[]" : "[\n" + String.join(",\n", entries) + "\n]";
    spec.commandLine().getOut().println(text);
    return 0;
  }

  private static String entry(Value of) {
    Value key = Json.member(of, "Key");
    return "\t{\n\t\t\"key\": %s,\n\t\t\"flags\": %s,\n\t\t\"value\": \"%s\"\n\t}"
        .formatted(
            key == null ? "\"\"" : Json.write(key), Json.text(of, "Flags"), Json.text(of, "Value"));
  }
}
