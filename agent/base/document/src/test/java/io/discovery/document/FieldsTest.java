package io.discovery.document;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class FieldsTest {
  private final Problems problems = new Problems("f");

  @Test
  void keysAreFoundInEverySpellingOfConsul() {
    for (String spelling : new String[] {"ServiceID", "service_id", "serviceid", "Service_Id"}) {
      Fields fields = fields("{\"" + spelling + "\": \"web\"}");
      assertEquals("web", fields.text("service_id", ""));
      fields.finish();
    }
    assertMessages();
  }

  @Test
  void twoSpellingsOfOneKeyAreRefused() {
    Fields fields = fields("{\"ServiceID\": \"a\",\n \"service_id\": \"b\"}");
    assertEquals("a", fields.text("service_id", ""));
    fields.finish();
    assertMessages(
        "f:2:2: service_id: is the same key as ServiceID in line 1; keep one of the two");
  }

  @Test
  void anAliasIsReadAsItsKey() {
    Fields fields = fields("{\"ScriptArgs\": [\"true\"], \"check_id\": null, \"id\": \"x\"}");
    assertEquals(List.of("true"), fields.alias("args", "script_args").textList("args"));
    assertEquals("x", fields.alias("id", "check_id").text("id", ""));
    fields.finish();
    assertMessages();
  }

  @Test
  void aKeyAndItsAliasTogetherAreRefused() {
    Fields fields = fields("{\"id\": \"x\",\n \"CheckID\": \"y\"}");
    assertEquals("x", fields.alias("id", "check_id").text("id", ""));
    assertMessages("f:2:2: CheckID: means the same as id in line 1; keep one of the two");
  }

  @Test
  void numbersAndNumericStringsArePorts() {
    Fields fields = fields("{\"a\": 8140, \"b\": \"8140\", \"c\": 0, \"d\": 65535}");
    assertEquals(8140, fields.port("a", 1));
    assertEquals(8140, fields.port("b", 1));
    assertEquals(0, fields.port("c", 1));
    assertEquals(65535, fields.port("d", 1));
    assertEquals(1, fields.port("e", 1));
    assertMessages();
  }

  @Test
  void aWholeNumberMayHaveAFractionOfZero() {
    for (String value : new String[] {"8080.0", "8.08e3", "808E+1", "80800e-1", "\"8080.00\""}) {
      assertEquals(8080, fields("{\"port\": " + value + "}").port("port", 1), value);
    }
    Fields fields = fields("{\"list\": [200.0, 2.04e2], \"none\": -0.0, \"time\": 6e1}");
    assertEquals(List.of(200, 204), fields.integers("list", 100, 599));
    assertEquals(0, fields.port("none", 1));
    assertEquals(Duration.ofMinutes(1), fields.duration("time", Duration.ZERO));
    assertMessages();
  }

  @Test
  void invalidPortsAreRefusedWithTheReason() {
    for (String value : new String[] {"99999", "\"99999\"", "-1", "65536"}) {
      assertPortRefused(value, "is not between 0 and 65535");
    }
    for (String value :
        new String[] {"80.5", "8080.5", "1e-1", "1e100", "\"http\"", "\"\"", "\"-\"", "\" 80\""}) {
      assertPortRefused(value, "is not a whole number");
    }
    assertPortRefused("true", "is a boolean, not a whole number");
    assertPortRefused("[]", "is a list, not a whole number");
  }

  private void assertPortRefused(String value, String reason) {
    Problems own = new Problems("f");
    Fields fields = fields("{\"port\": " + value + "}", own);
    assertEquals(7, fields.port("port", 7));
    assertEquals(
        List.of(
            "f:1:10: port: " + reason + " (" + value + "); write a whole number from 0 to 65535"),
        messages(own));
  }

  @Test
  void durationsAreGoNotationOrSeconds() {
    Fields fields =
        fields("{\"a\": \"1m30s\", \"b\": 60, \"c\": \"60\", \"d\": \"10 s\", \"e\": -5}");
    assertEquals(Duration.ofSeconds(90), fields.duration("a", Duration.ZERO));
    assertEquals(Duration.ofSeconds(60), fields.duration("b", Duration.ZERO));
    assertEquals(Duration.ofSeconds(60), fields.duration("c", Duration.ZERO));
    assertMessages();
    fields.duration("d", Duration.ZERO);
    fields.duration("e", Duration.ZERO);
    String remedy = "; write 10s, 1m30s, 500ms or a bare number of seconds, at most ten years";
    assertMessages(
        "f:1:41: d: invalid duration (\"10 s\")" + remedy, "f:1:54: e: is negative (-5)" + remedy);
  }

  @Test
  void booleansMayBeStrings() {
    Fields fields = fields("{\"a\": true, \"b\": \"FALSE\", \"c\": \"yes\"}");
    assertTrue(fields.bool("a", false));
    assertFalse(fields.bool("b", true));
    assertTrue(fields.bool("c", true));
    assertMessages("f:1:32: c: is a string, not a boolean (\"yes\"); write true or false");
  }

  @Test
  void nullIsAbsent() {
    Fields fields = fields("{\"a\": null, \"m\": {\"x\": null}}");
    assertFalse(fields.has("a"));
    assertEquals("z", fields.text("a", "z"));
    assertNull(fields.child("a"));
    assertEquals(Map.of(), fields.textMap("m"));
    fields.finish();
    assertMessages();
  }

  @Test
  void anInvalidEntryOfAListOrMapIsNamed() {
    Fields fields = fields("{\"tags\": [\"a\", 5], \"meta\": {\"v\": 3}, \"args\": \"x -y\"}");
    assertEquals(List.of("a"), fields.textList("tags"));
    assertEquals(Map.of(), fields.textMap("meta"));
    assertEquals(List.of(), fields.textList("args"));
    assertMessages(
        "f:1:16: tags[1]: is a number, not a string (5); write it in double quotes",
        "f:1:34: meta.v: is a number, not a string (3); write it in double quotes",
        "f:1:46: args: is a string, not a list; write it between [ and ]");
  }

  @Test
  void pathsIncludeParentsAndUnknownKeysOfChildrenAreReported() {
    Fields fields =
        fields("{\"service\": {\"checks\": [{\"intervall\": 1, \"interval\": \"x\"}]}}");
    Fields service = Objects.requireNonNull(fields.child("service"));
    service.children("checks").getFirst().duration("interval", Duration.ZERO);
    fields.finish();
    assertEquals("service.checks[0].interval", problems.all().getFirst().key());
    assertEquals(
        "f:1:26: service.checks[0].intervall: unknown key; did you mean interval?",
        problems.all().getLast().toString());
  }

  @Test
  void unknownKeysAreReportedWithTheMostSimilarKnownKey() {
    Fields fields = fields("{\"prot\": 1, \"adress\": 2, \"frobnicate\": 3, \"Nmae\": 4}");
    fields.known(List.of("port", "address", "name", "tagged_addresses"));
    fields.finish();
    assertMessages(
        "f:1:2: prot: unknown key; did you mean port?",
        "f:1:13: adress: unknown key; did you mean address?",
        "f:1:26: frobnicate: unknown key; remove it; the valid keys here are port, address, name,"
            + " tagged_addresses",
        "f:1:43: Nmae: unknown key; did you mean name?");
  }

  @Test
  void aValueThatIsReadAsASecretIsNeverQuoted() {
    Fields fields = fields("{\"pin\": 12345, \"args\": [\"-p\", 12345], \"word\": \"s3cr3t\"}");
    var _ = SecretFields.text(fields, "pin");
    var _ = SecretFields.commandLine(fields, "args");
    var _ = SecretFields.text(fields, "word");
    var _ = fields.text("word", "");
    fields.refuse("word", "is too short", "write more");
    assertMessages(
        "f:1:9: pin: is a number, not a string; write it in double quotes",
        "f:1:31: args[1]: is a number, not a string; write it in double quotes",
        "f:1:47: word: is too short; write more");
  }

  @Test
  void aValueThatNothingHasReadIsNeverQuoted() {
    Fields fields = fields("{\"body\": \"s3cr3t\", \"check\": \"mysql -ps3cr3t\"}");
    fields.refuse("body", "has no effect", "remove it");
    var _ = fields.child("check");
    assertMessages(
        "f:1:10: body: has no effect; remove it",
        "f:1:29: check: is a string, not an object; write an object, with its keys"
            + " between { and }");
  }

  @Test
  void credentialsUnderAPlainKeyAreNotQuoted() {
    Fields fields = fields("{\"port\": \"mysql://u:s3cr3t@db\", \"ttl\": \"key=s3cr3t\"}");
    var _ = fields.port("port", 0);
    var _ = fields.bool("ttl", false);
    assertMessages(
        "f:1:10: port: is not a whole number; write a whole number from 0 to 65535",
        "f:1:40: ttl: is a string, not a boolean; write true or false");
  }

  @Test
  void neitherTheValueNorAnInvalidNameOfAHeaderIsQuoted() {
    Fields fields =
        fields("{\"header\": {\"Authorization\": \"Bearer s3cr3t\", \"Key: s3cr3t\": 1}}");
    var _ = SecretFields.headers(fields, "header");
    fields.finish();
    assertMessages(
        "f:1:30: header.Authorization: is a string, not a list; write it between [ and ]",
        "f:1:12: header: is not an HTTP header ({…}); write \"Name\": [\"value\"]");
  }

  @Test
  void valuesAreShortenedAndKeptOnOneLine() {
    Fields fields = fields("{\"port\": \"" + "\\n".repeat(3) + "x".repeat(500) + "\"}");
    fields.port("port", 0);
    String value = problems.all().getFirst().value();
    assertEquals("\"\\u000a\\u000a\\u000a" + "x".repeat(57) + "…\"", value);
  }

  @Test
  void theNumbersOfEntriesAndProblemsAreLimited() {
    Fields fields = fields("{\"tags\": [" + "5,".repeat(1024) + "5]}");
    assertEquals(List.of(), fields.textList("tags"));
    assertEquals("has 1025 entries", problems.all().getFirst().reason());
    Problems many = new Problems("f");
    fields("{\"tags\": [" + "5,".repeat(1023) + "5]}", many).textList("tags");
    assertEquals(Problems.MAX_KEPT, many.all().size());
  }

  private Fields fields(String json) {
    return fields(json, problems);
  }

  private static Fields fields(String json, Problems into) {
    try {
      byte[] bytes = json.getBytes(StandardCharsets.UTF_8);
      return Fields.of(JsonDocument.readObject("f", bytes), into);
    } catch (DocumentException e) {
      throw new AssertionError(e);
    }
  }

  private void assertMessages(String... messages) {
    assertEquals(List.of(messages), messages(problems));
  }

  private static List<String> messages(Problems problems) {
    List<String> messages = new ArrayList<>();
    for (Problem problem : problems.all()) {
      messages.add(problem.toString());
    }
    return messages;
  }
}
