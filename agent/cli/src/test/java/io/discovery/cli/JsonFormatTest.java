package io.discovery.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import io.discovery.command.FakeAgent;
import io.discovery.command.FormatOption;
import io.discovery.command.Verb;
import io.discovery.command.VerbGroup;
import io.discovery.command.VerbRun;
import io.discovery.document.JsonStreams;
import io.discovery.fixtures.Exchanges;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import tools.jackson.core.JsonParser;

/** Every verb that reads prints JSON with {@code -format=json}. */
class JsonFormatTest extends FakeAgent {
  /** The verbs that only change or create something. */
  private static final String WRITING =
      """
      ack, acl policy delete, acl role delete, acl set-agent-token, acl token delete, agent, debug,
      drain, event, force-leave, git accept, git forget, git reset, git sync, import, import consul,
      join, keygen, kv delete, kv import, kv put, leave, lock, operator autopilot set-config,
      operator raft remove-peer, operator raft transfer-leader, operator recover, reload, restart,
      rolling, rolling accept, rolling allow, rolling change, rolling pause, rolling release,
      rolling resume, services deregister, services register, snapshot restore, snapshot save,
      template plan
      """;

  private volatile String answer = "";
  private volatile boolean asked;

  JsonFormatTest() throws IOException {}

  @Override
  protected void answer(HttpExchange exchange) throws IOException {
    asked = true;
    Exchanges.respond(exchange, 200, answer.replace('\'', '"'));
  }

  /** A {@code *} stands for the address and the format, a {@code +} for the format alone. */
  private VerbRun run(String verb, String format) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    String line =
        verb.replace("*", "-http-addr=" + address() + " +").replace("+", "-format=" + format);
    int status = Verbs.run(new PrintWriter(out, true), new PrintWriter(err, true), line.split(" "));
    return new VerbRun(status, out.toString(), err.toString());
  }

  private static Stream<CommandLine> below(CommandLine parent) {
    return parent.getSubcommands().values().stream()
        .flatMap(each -> Stream.concat(Stream.of(each), below(each)));
  }

  @Test
  void everyVerbHasTheOptionOrOnlyWrites() {
    List<String> without =
        below(Verbs.parser())
            .filter(each -> each.getCommand() instanceof Verb verb && !(verb instanceof VerbGroup))
            .filter(each ->
                each.getMixins().values().stream().noneMatch(FormatOption.class::isInstance))
            .map(each -> each.getCommandSpec().qualifiedName().substring("discovery ".length()))
            .sorted()
            .toList();
    assertEquals(
        List.of(WRITING.strip().split(",\\s")),
        without,
        "give a verb that reads a FormatOption; add any other to WRITING");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          catalog datacenters *           | 0 | "dc1"       | ['dc1']
          catalog nodes *                 | 0 | "n1"        | [{'Node': 'n1'}]
          catalog nodes *                 | 0 | []          | []
          catalog services *              | 0 | "v2"        | {'web': ['v2']}
          catalog services *              | 0 | {}          | {}
          git diff * site                 | 0 | "site": {   | {'Total': 1}
          git status *                    | 0 | "site"      | [{'Name': 'site'}]
          git status *                    | 1 | "k"         | [{'Name': 'site', 'Edited': ['k']}]
          history c *                     | 0 | "Newer"     | [{'Status': 'passing', 'Newer': 1}]
          info *                          | 0 | "raft"      | {'Stats': {'raft': {'term': '2'}}}
          inventory *                     | 0 | "_meta"     | []
          keyring -list *                 | 0 | "Keys"      | [{'Keys': {'a': 1}}]
          kv export *                     | 0 | "key"       | [{'Key': 'k', 'Flags': 0}]
          kv get * k                      | 0 | "AP8="      | [{'Key': 'k', 'Value': 'AP8='}]
          kv get -keys *                  | 0 | "b"         | ['a', 'b']
          kv get -recurse *               | 0 | "b"         | [{'Key': 'a'}, {'Key': 'b'}]
          kv get -recurse *               | 0 | []          | []
          kv history * k                  | 0 | "abc"       | {'Versions': [{'Commit': 'abc'}]}
          maint *                         | 0 | "web"       | [{'ServiceID': 'web'}]
          members *                       | 0 | "n1"        | [{'Name': 'n1', 'Status': 1}]
          members -status=left *          | 2 | []          | [{'Name': 'n1', 'Status': 1}]
          notify *                        | 0 | "Incidents" | {'Configured': true}
          notify *                        | 1 | false       | {'Configured': false}
          notify -test *                  | 1 | "no"        | {'Results': [{'Failure': 'no'}]}
          operator autopilot get-config * | 0 | "MinQuorum" | {'MinQuorum': 3}
          operator datacenters *          | 0 | []          | []
          operator datacenters *          | 1 | "dc2"       | [{'Name': 'dc2'}]
          operator raft list-peers *      | 0 | "s1"        | {'Servers': [{'Node': 's1'}]}
          operator snapshots *            | 1 | "Overdue"   | [{'Overdue': true}]
          operator usage instances *      | 1 | "dc2"       | {'Unavailable': {'dc2': 'down'}}
          retire -list *                  | 0 | "n1"        | {'Instances': [{'Node': 'n1'}]}
          rtt * a a                       | 0 | "From"      | [{'Node': 'a', 'Coord': {'Vec': [0, 0, 0, 0, 0, 0, 0, 0]}}]
          schema +                        | 0 | "$schema"   | {}
          silence *                       | 0 | "web"       | {'Silences': [{'Name': 'web'}]}
          snapshot list *                 | 0 | "one"       | [{'Snapshots': [{'Name': 'one'}]}]
          validate + missing.json         | 1 | missing     | {}
          watch -type=nodes *             | 0 | "n1"        | [{'Node': 'n1'}]
          why web *                       | 0 | "Answered"  | {'Instances': [{'Answered': true}]}
          why web *                       | 1 | "web"       | {'Service': 'web'}
          """)
  void theOutputIsOneValueAndTheStatusIsThatOfText(
      String verb, int status, String part, String response) throws IOException {
    answer = response;
    VerbRun json = run(verb, "json");
    assertEquals(status, json.status(), json::toString);
    assertTrue(json.out().contains(part), json::toString);
    try (JsonParser parser = JsonStreams.parser(json.out().toCharArray())) {
      assertNotNull(parser.nextToken());
      assertNull(parser.skipChildren().nextToken(), json::toString);
    }
    assertEquals(status, run(verb, "pretty").status());
    run(verb, "yaml").fails(1, "Unknown format: yaml");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "keyring -rotate *",
        "maint -enable *",
        "operator datacenters -remove=dc2 *",
        "retire * n1",
        "silence -end -node=n1 *"
      })
  void aChangeThatHasNoJsonIsRefusedBeforeItIsMade(String verb) {
    run(verb, "json").fails(2, "only for listing");
    assertFalse(asked);
  }
}
