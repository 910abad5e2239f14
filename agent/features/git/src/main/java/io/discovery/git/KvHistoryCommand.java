package io.discovery.git;

import io.discovery.api.http.PercentEncoding;
import io.discovery.command.ApiException;
import io.discovery.command.ApiVerb;
import io.discovery.command.Arguments;
import io.discovery.command.FormatOption;
import io.discovery.command.TerminalText;
import io.discovery.document.shell.ShellWords;
import io.discovery.git.GitJson.HistoryJson;
import io.discovery.git.GitJson.KeyVersion;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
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

  @Mixin private FormatOption format;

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
    String path = "/v1/git/history/" + PercentEncoding.encodePath(name) + "?limit=" + limit;
    HistoryJson history =
        client().withReadTimeout(GitCommand.TIMEOUT).get(path).as(HistoryJson.class);
    String source = history.source();
    List<KeyVersion> versions = history.versions();
    if (versions.isEmpty()) {
      throw new ApiException(
          "No commit of the Git source %s has set the key %s. At most %d commits are searched."
              .formatted(source, name, KeyHistory.MAX_COMMITS));
    }
    if (format.isJson()) {
      format.printJson(history);
      return;
    }
    if (history.edited()) {
      println(
          "The key was edited by hand after its last commit. To undo the edits of"
              + " all keys of this Git source, run: "
              + ShellWords.of("discovery", "git", "reset", source)
              + "\n");
    }
    String separator = "";
    for (KeyVersion each : versions) {
      String heading =
          String.join(
              "  ",
              CommitPlan.abbreviated(each.commit()),
              each.time(),
              each.author(),
              each.subject());
      out().print(TerminalText.of(separator + heading + "\n" + value(each).indent(4)));
      separator = "\n";
    }
    if (!history.complete()) {
      println("\nOlder commits are not shown.");
    }
    out().flush();
  }

  private static String value(KeyVersion version) {
    int size = version.size();
    if (version.deleted()) {
      return "(deleted)";
    }
    if (size == 0) {
      return "(empty)";
    }
    if (version.value().isEmpty()) {
      return "(%s bytes; see %s in that commit)".formatted(size, version.file());
    }
    byte[] bytes = version.value().get();
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException e) {
      return "(" + size + " bytes of binary data)";
    }
  }
}
