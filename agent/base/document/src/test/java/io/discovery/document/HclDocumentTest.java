package io.discovery.document;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class HclDocumentTest {
  private static String read(String text) throws DocumentException {
    return show(HclDocument.readObject("f", text.getBytes(StandardCharsets.UTF_8)));
  }

  static String show(Value value) {
    return switch (value) {
      case Value.Obj o ->
          o.members().entrySet().stream()
              .map(each -> each.getKey() + ":" + show(each.getValue().value()))
              .collect(Collectors.joining(" ", "{", "}"));
      case Value.Arr list -> list.items().stream().map(HclDocumentTest::show).toList().toString();
      case Value.Text text -> "'" + text.text() + "'";
      case Value other -> DisplayText.value(other);
    };
  }

  private static void assertRefused(String text, String message) {
    String found = assertThrows(DocumentException.class, () -> read(text)).problem().toString();
    assertTrue(found.startsWith("f:" + message), found);
  }

  @Test
  void labelsNestAndRepeatedBlocksBecomeAList() throws DocumentException {
    assertEquals("{}", read(""));
    assertEquals("{a:{b:{c:{d:true}}}}", read("a \"b\" c { d = true }"));
    assertEquals(
        "{s:[{p:1}, {p:2}] l:[1, {}, []]}",
        read("s { p = 1 } l = [1,], s = { p = 2, } l = [{}, []]"));
    assertEquals("{a:1}", read(" {\"a\": 1}"));
  }

  @Test
  void commentsAreSkippedOutsideOfStrings() throws DocumentException {
    assertEquals("{a:'#//' b:2}", read("# x\r\na /* y\n*/ = \"#//\" // z\nb = 2 #"));
  }

  @Test
  void numbersAndEscapesAreThoseOfGo() throws DocumentException {
    assertEquals("{n:[0, -3, 8, 255, 1.5e+3]}", read("n = [0, -3, 010, 0xff, 1.5e+3]"));
    assertEquals("{s:'\t\"\\Aéé😀'}", read("s = \"\\t\\\"\\\\\\101\\xc3\\xa9\\u00e9\\U0001F600\""));
    assertEquals("{s:'a/${f(\"{}\")}/'}", read("s = \"a/${f(\"{}\")}/\""));
  }

  @Test
  void heredocsKeepTheirLines() throws DocumentException {
    assertEquals(
        "{a:' \"x\" # y\n' b:'x\n y\n'}", read("a = <<E\n \"x\" # y\nE\nb = <<-E\n  x\n   y\n  E"));
  }

  @Test
  void errorsHaveAPosition() {
    assertRefused("a {\n b = read\n}", "2:6: a value is expected");
    assertRefused("\na {\n", "2:3: the bracket is never closed");
    assertRefused("a = \"x\n\"", "1:5: the string is never closed");
    assertRefused("a = \"\\q\"", "1:7: invalid escape");
    assertRefused("a = <<E\nx", "1:5: the heredoc is never closed");
    assertRefused("/*/", "1:1: the comment is never closed");
    assertRefused("a = [1 2]", "1:8: a comma");
    assertRefused("a: 1", "1:2: \"=\" or \"{\"");
    assertRefused("a {}}", "1:5: a key is expected");
    assertRefused("a = 1\na = 2", "2:1: a: the key is repeated");
  }

  @Test
  void depthAndSizeAreBounded() {
    assertRefused("a ".repeat(10_000), "1:65: nested deeper");
    assertRefused("a=" + "[".repeat(10_000), "1:34: nested deeper");
    assertRefused(" ".repeat(JsonDocument.MAX_BYTES + 1), "1:1: larger than");
  }

  @Test
  void randomTextIsReadOrRefused() {
    List<String> parts =
        List.of(
            "a", "a=", "\"", "{", "}", "[", "]", ",", "\n", "<<-a\n", "${", "\\", "U", "0", "x",
            "9", "/*", "*/", "#", " ");
    Random random = new Random(1);
    for (int i = 0; i < 20_000; i++) {
      String text =
          random
              .ints(i % 12, 0, parts.size())
              .mapToObj(parts::get)
              .collect(Collectors.joining("", "b=", ""));
      try {
        read(text);
      } catch (DocumentException e) {
        assertFalse(e.problem().remedy().isEmpty(), text);
      }
    }
  }
}
