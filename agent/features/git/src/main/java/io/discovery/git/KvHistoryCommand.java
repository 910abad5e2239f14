package io.discovery.git;

import io.discovery.catalog.ShellWords;
import io.discovery.command.ApiClient;
import io.discovery.command.ApiException;
import io.discovery.command.ApiVerb;
import io.discovery.command.Arguments;
import io.discovery.command.JsonValues;
import io.discovery.command.TerminalText;
import io.discovery.document.Value;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kv history}. */
@Command(
    name = "history",
    description = {
      "Shows the values that a key has had in Git, newest first, with commit, author and time.",
      "To return to an earlier value, revert the commit in Git."
    })
public final class KvHistoryCommand extends ApiVerb {

  @Option(
      names = "-limit",
      paramLabel = "N",
      description = "Number of versions, at most 100. Default: 20.")
  private int limit = 20;

  @Parameters(paramLabel = "KEY")
  private String key = "";

  @Override
  protected void run() {
    String name = Arguments.key(key);
    Value history =
        client()
            .withReadTimeout(GitCommand.TIMEOUT)
            .get("/v1/git/history/" + ApiClient.encodePath(name) + "?limit=" + limit)
            .json();
    String source = JsonValues.text(history, "Source");
    List<Value> versions = JsonValues.items(JsonValues.member(history, "Versions"));
    if (versions.isEmpty()) {
      throw new ApiException(
          "No commit of the Git source " + source + " has set the key " + name + ".");
    }
    if (JsonValues.text(history, "Edited").equals("true")) {
      println(
          "The key was edited by hand since; "
              + ShellWords.of("discovery", "git", "reset", source)
              + " undoes that.\n");
    }
    String separator = "";
    for (Value each : versions) {
      String heading =
          String.join(
              "  ",
              GitCommand.commit(each),
              JsonValues.text(each, "Time"),
              JsonValues.text(each, "Author"),
              JsonValues.text(each, "Subject"));
      out().print(TerminalText.of(separator + heading + "\n" + value(each).indent(4)));
      separator = "\n";
    }
    if (JsonValues.text(history, "Complete").equals("false")) {
      println("\nOlder commits are not shown.");
    }
    out().flush();
  }

  private static String value(Value version) {
    String size = JsonValues.text(version, "Size");
    if (JsonValues.text(version, "Deleted").equals("true")) {
      return "(deleted)";
    }
    if (size.equals("0")) {
      return "(empty)";
    }
    if (JsonValues.member(version, "Value") == null) {
      return "(%s bytes; see %s in that commit)".formatted(size, JsonValues.text(version, "File"));
    }
    byte[] bytes = Base64.getDecoder().decode(JsonValues.text(version, "Value"));
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException e) {
      return "(" + size + " bytes of binary data)";
    }
  }
}
