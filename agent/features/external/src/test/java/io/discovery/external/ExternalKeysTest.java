package io.discovery.external;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.document.DocumentException;
import io.discovery.document.Fields;
import io.discovery.document.JsonDocument;
import io.discovery.document.Problems;
import io.discovery.external.part.ExternalService;
import io.discovery.localstate.definition.CheckKind;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExternalKeysTest {
  private final Problems problems = new Problems("test.json");

  private ExternalDeclaration read(String keys) throws DocumentException {
    byte[] json =
        ("{'name': 'db', " + keys + "}").replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    Fields fields = Fields.of(JsonDocument.readObject("test.json", json), problems);
    ExternalDeclaration read = ExternalKeys.service(fields);
    fields.finish();
    return read;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          'port': 1                                                | is not the name of a machine
          'node': 'a b'                                            | is not the name of a machine
          'node': 'a', 'check': {'ttl': '1s'}                      | has a ttl check
          'node': 'a', 'check': {'tcp': 'a:1'}                     | needs an interval
          'node': 'a', 'confirm': true, 'run_on': ['b']            | needs a second machine
          'node': 'a', 'announce': 'after_run'                     | need an agent
          'node': 'a', 'runon': ['']                               | an invalid name
          """)
  void aMistakeIsOneProblem(String keys, String reason) throws DocumentException {
    read(keys);

    assertEquals(1, problems.all().size(), problems.all()::toString);
    assertTrue(problems.all().getFirst().toString().contains(reason), problems.all()::toString);
  }

  @Test
  void aProgramNeverEntersTheCatalog() throws DocumentException {
    String keys = "'node': 'a', 'check': {'args': ['/bin/check', '%s'], 'interval': '1s'}";
    ExternalService declared = read(keys.formatted("one")).declared();

    assertEquals("", declared.definition());
    assertFalse(declared.digest().equals(read(keys.formatted("two")).declared().digest()));
  }

  @ParameterizedTest
  @CsvSource({
    "192.0.2.7, true",
    "192.0.3.7, false",
    "DB1.example.lan, true",
    "db2.example.lan, false",
    "a.dmz.lan, true",
    "evildmz.lan, false",
    "192.0.2.7.evil.lan, false",
    "2001:db8::1, true"
  })
  void onlyListedTargetsAreAllowed(String host, boolean allowed) {
    AllowedTargets targets =
        new AllowedTargets(
            List.of("192.0.2.0/24", "2001:db8::/32", "db1.example.lan", "*.dmz.lan"));

    assertEquals(allowed, targets.allows(new CheckKind.Tcp(host, 80)));
  }
}
