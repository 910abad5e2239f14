package io.discovery.document;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

class YamlDocumentTest {
  /** An invalid document and the expected message. */
  private record Refused(String text, String message) {}

  private static final List<Refused> REFUSED =
      List.of(
          new Refused("", "f.yaml:1:1: it is empty; write an object, or remove the file"),
          new Refused(
              "# a remark\n", "f.yaml:1:1: it is empty; write an object, or remove the file"),
          new Refused(
              "- a\n",
              "f.yaml:1:1: the top level is a list, not an object ([…]);"
                  + " put it under a key, in the form {\"KEY\": ...}"),
          new Refused(
              "a: 1\na: 2\n",
              "f.yaml:2:1: a: the key is repeated in this object; it is first set in line 1; keep"
                  + " one of the two"),
          new Refused(
              "a: 1\n---\nb: 2\n",
              "f.yaml:2:1: a second document begins here; put it into a file of its own"),
          new Refused(
              "a: !!java.lang.ProcessBuilder [x]\n",
              "f.yaml:1:4: YAML tags (!NAME) are not supported; remove the tag, or put text that"
                  + " begins with ! in quotes"),
          new Refused(
              "a: *b\n",
              "f.yaml:1:4: this YAML alias (*NAME) refers to an anchor that is not yet fully"
                  + " defined; define the anchor (&NAME) first, or put text that begins with * in"
                  + " quotes"),
          new Refused(
              "a: &b [*b]\n",
              "f.yaml:1:8: this YAML alias (*NAME) refers to an anchor that is not yet fully"
                  + " defined; define the anchor (&NAME) first, or put text that begins with * in"
                  + " quotes"),
          new Refused(
              "a: 1\nb:\u00a02\n",
              "f.yaml:2:3: not valid YAML: this is a no-break space, which is common in text copied"
                  + " from a web page; replace it with a plain space"),
          new Refused(
              "[x]: 1\n", "f.yaml:1:1: a key must be a plain string; write the key as a string"),
          new Refused(
              "a: " + "[".repeat(40) + "]".repeat(40) + "\n",
              "f.yaml:1:35: nested deeper than 32 levels; check the" + " indentation"));

  @TestFactory
  List<DynamicTest> whatIsNoDocumentIsRefusedAtItsPlace() {
    List<DynamicTest> tests = new ArrayList<>();
    for (Refused refused : REFUSED) {
      tests.add(
          DynamicTest.dynamicTest(
              "refused: " + refused.text().strip(),
              () -> assertEquals(refused.message(), refuse(refused.text()))));
    }
    return tests;
  }

  private static String refuse(String text) {
    return assertThrows(DocumentException.class, () -> read("f.yaml", text)).problem().toString();
  }

  private static Value.Obj read(String name, String text) throws DocumentException {
    return FileFormat.BY_NAME.readObject(name, text.getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void syntaxErrorsContainTheParsersMessageAndPosition() {
    String tab = refuse("a:\n\t- b\n");
    assertTrue(tab.startsWith("f.yaml:2:1: not valid YAML: found character"), tab);
    String open = refuse("a: [1,\n");
    assertTrue(open.startsWith("f.yaml:2:1: not valid YAML: "), open);
  }

  @Test
  void aliasesOfAliasesCannotExpandWithoutLimit() {
    StringBuilder text = new StringBuilder("a0: &a0 [x, x, x, x, x, x, x, x, x, x]\n");
    for (int i = 1; i < 12; i++) {
      String alias = "*a" + (i - 1);
      text.append("a" + i + ": &a" + i + " [" + (alias + ", ").repeat(9) + alias + "]\n");
    }
    assertContains(refuse(text.toString()), "contains more than 100000 values");
  }

  @Test
  void plainScalarsHaveTheSameTypesAsInJson() throws DocumentException {
    Map<String, String> table = new LinkedHashMap<>();
    table.put("true", "true");
    table.put("~", "null");
    table.put("", "null");
    table.put("12", "12");
    table.put("-1.5e3", "-1.5e3");
    table.put("012", "\"012\"");
    table.put("yes", "\"yes\"");
    table.put("NO", "\"NO\"");
    table.put("1m30s", "\"1m30s\"");
    table.put("10:30", "\"10:30\"");
    table.put("'12'", "\"12\"");
    table.put("!!str 12", "\"12\"");
    table.put("{b: [1, x]}", "{\"b\": [1, \"x\"]}");
    // Half a surrogate pair, as the catalog returns it.
    table.put("{\"b\\ud83d\": \"ok \\ud83d\"}", "{\"b?\": \"ok ?\"}");
    for (Map.Entry<String, String> row : table.entrySet()) {
      assertEquals(
          plain(read("f.json", "{\"a\": " + row.getValue() + "}")),
          plain(read("f.yml", "a: " + row.getKey() + "\n")),
          row.getKey());
    }
  }

  /** The value as text, without positions. */
  private static String plain(Value value) {
    return switch (value) {
      case Value.Obj object -> {
        StringBuilder text = new StringBuilder("{");
        object
            .members()
            .forEach((name, each) -> text.append(name + "=" + plain(each.value()) + " "));
        yield text + "}";
      }
      case Value.Arr list -> list.items().stream().map(YamlDocumentTest::plain).toList().toString();
      case Value.Text text -> '"' + text.text() + '"';
      case Value.Num number -> number.digits();
      case Value.Bool bool -> String.valueOf(bool.value());
      case Value.Null _ -> "null";
    };
  }

  @Test
  void repeatedValuesKeepThePositionOfTheirAnchor() throws DocumentException {
    Value.Obj top = read("f.yaml", "a: &x\n  b: 1\nc: *x\n");
    Value.Member repeated = top.members().get("c");
    assertEquals(new Position(1, 4), repeated == null ? null : repeated.value().at());
  }

  @Test
  void aSuffixAfterTheExtensionDoesNotChangeTheSyntax() throws DocumentException {
    for (String name : List.of("/etc/d/web.yaml", "web.yml", "/x/web.yaml20261217-1-abc")) {
      assertEquals(1, read(name, "a: 1\n").members().size(), name);
    }
    for (String name : List.of("web.json", "/x.yaml/web", "web.yamls")) {
      assertThrows(DocumentException.class, () -> read(name, "a: 1\n"), name);
    }
  }
}
