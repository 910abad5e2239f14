package io.discovery.localstate.parser;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.document.Problem;
import io.discovery.localstate.definition.CheckDefinition;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where a definition passes from accepted to noticed or refused. */
class LimitsAndNoticesTest {
  private static byte[] bytes(String members) {
    return ("{" + members + "}").replace('\'', '"').getBytes(StandardCharsets.UTF_8);
  }

  private static ParseResult<?> service(String members) {
    return DefinitionParser.file(
        "f", bytes("'service': {'name': 'web', " + members + "}"), List.of());
  }

  private static <T> T value(ParseResult<T> result) {
    if (result instanceof ParseResult.Accepted<T> accepted) {
      return accepted.value();
    }
    throw new AssertionError(result);
  }

  /** The verdict, and the last part of each key that it is about. */
  private static String outcome(ParseResult<?> result) {
    return switch (result) {
      case ParseResult.Accepted<?> accepted ->
          accepted.notices().isEmpty() ? "accepted" : "notice " + keys(accepted.notices());
      case ParseResult.Refused<?> refused -> "refused " + keys(refused.problems());
    };
  }

  private static String keys(List<Problem> problems) {
    return problems.stream()
        .map(each -> each.key().replaceFirst(".*\\.", ""))
        .collect(Collectors.joining(" "));
  }

  private static String entries(int count, String form) {
    return IntStream.range(0, count)
        .mapToObj(i -> form.replace("#", Integer.toString(i)))
        .collect(Collectors.joining(","));
  }

  private static void assertLimit(String key, int limit, IntFunction<String> value) {
    assertEquals("accepted", outcome(service("'" + key + "': " + value.apply(limit))));
    assertEquals("refused " + key, outcome(service("'" + key + "': " + value.apply(limit + 1))));
  }

  @Test
  void aServiceMayReachEachLimitButNotExceedIt() {
    assertLimit("id", NameRules.LONGEST, n -> "'" + "a".repeat(n) + "'");
    assertLimit("address", ServiceKeys.MAX_ADDRESS, n -> "'" + "a".repeat(n) + "'");
    assertLimit("tags", ServiceKeys.MAX_TAG, n -> "['" + "a".repeat(n) + "']");
    assertLimit("tags", ServiceKeys.MAX_TAGS, n -> "[" + entries(n, "'t#'") + "]");
    assertLimit(
        "contact", ServiceKeys.MAX_CONTACTS, n -> "[" + entries(n, "'a#@example.lan'") + "]");
    assertLimit("meta", ServiceKeys.MAX_META, n -> "{" + entries(n, "'k#': 'v'") + "}");
    assertLimit("meta", ServiceKeys.MAX_META_KEY, n -> "{'" + "k".repeat(n) + "': 'v'}");
    assertLimit("meta", ServiceKeys.MAX_META_VALUE, n -> "{'k': '" + "v".repeat(n) + "'}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          'meta': {'azAZ09-_': 'v'} | accepted
          'meta': {'': 'v'} | refused meta
          'contact': ['a@example.lan', 'not one'] | refused contact
          'tags': [''] | notice tags
          'address': 'https://host' | notice address
          'ports': [{'port': 1, 'default': true}] | accepted
          'ports': [{'port': 1, 'default': true}, {'port': 2}] | notice ports
          'ports': [{'port': 1, 'default': true}], 'port': 2 | refused ports
          'namespace': 'other' | refused namespace
          """)
  void aServiceIsToldWhichKeyDoesNotWorkAsWritten(String members, String expected) {
    assertEquals(expected, outcome(service(members)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          'tcp': 'db:1', 'interval': '1s' | accepted
          'ttl': 9, 'id': 'c ' | refused id
          'ttl': 9, 'service_id': 'web ' | refused service_id
          'ttl': 9, 'partition': 'other' | refused partition
          'ttl': 9, 'token': 'secret' | notice token
          'ttl': 9, 'output_max_size': 4096 | accepted
          'ttl': 9, 'output_max_size': 4097 | notice output_max_size
          'ttl': 9, 'low_flap_threshold': 30 | accepted
          'ttl': 9, 'low_flap_threshold': 31 | refused low_flap_threshold
          'ttl': 9, 'success_before_passing': 1 | accepted
          'ttl': 9, 'success_before_passing': 2 | notice success_before_passing
          'ttl': 9, 'hold_while_flapping': true | accepted
          'alias_service': 'db', 'hold_while_flapping': true | notice hold_while_flapping
          'grpc': 'db:1', 'tcp': 'db:1', 'interval': 9 | notice grpc
          'http': 'http://db/', 'tcp': 'db:1', 'interval': 9 | notice tcp
          """)
  void aCheckIsToldWhichKeyDoesNotWorkAsWritten(String members, String expected) {
    byte[] file = bytes("'check': {'name': 'c', " + members + "}");
    assertEquals(expected, outcome(DefinitionParser.file("f", file, List.of())));
  }

  @ParameterizedTest
  @CsvSource({"web, 59, 60", "web, 60, 60", "web, 61, 61", "'', 60, 0"})
  void onlyAServiceIsDeregisteredAndNotWithinAMinute(String service, int written, int effective) {
    String key = "deregister_critical_service_after";
    String members =
        "'name': 'c', 'ttl': 9, 'service_id': '%s', '%s': %s".formatted(service, key, written);
    ParseResult<CheckDefinition> result = DefinitionParser.check("f", bytes(members), false);
    assertEquals(Duration.ofSeconds(effective), value(result).handling().deregisterAfter());
    assertEquals(written == effective ? "accepted" : "notice " + key, outcome(result));
  }

  @ParameterizedTest
  @CsvSource({"0, 1", "2, 2"})
  void inARequestPortWinsOverPorts(int port, int registered) {
    byte[] body = bytes("'name': 'web', 'ports': [{'port': 1, 'default': true}], 'port': " + port);
    assertEquals(registered, value(DefinitionParser.service("f", body, false)).service().port());
  }

  @Test
  void aSuggestedNameKeepsAllLettersAndDigits() {
    assertEquals("azAZ09-x", NameRules.dnsForm("azAZ09.x"));
  }
}
