package io.discovery.local.document;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.local.definition.DefinitionParser;
import io.discovery.local.definition.ParseResult;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Configuration and definition files have one shape in all formats. */
class DocumentsTest {
  /** {@code -Dhcl.mutations=N} modifies more files. */
  private static final long MUTATIONS = Long.getLong("hcl.mutations", 20_000);

  private static final String SERVICE =
      """
      # A comment
      service {
        name = "web" // another one
        port = 0x50, tags = ["a", "${b("c")}\\u00e9",]
        meta { k = <<-EOF
          text
          EOF
        }
        tagged_addresses "wan" { address = "192.0.2.1" /* a third */ }
        check { ttl = "10s" }
        check { tcp = "localhost:80", interval = 1.5e1 }
      }
      """;

  private static String read(String name, String text) throws DocumentException {
    return HclDocumentTest.show(Documents.readObject(name, bytes(text)));
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          service {a=1}                              | {service:{a:1}}
          service {a=1} service {a=2}                | {services:[{a:1}, {a:2}]}
          services {a=0} service {a=1} service {a=2} | {services:[{a:0}, {a:1}, {a:2}]}
          service { check {a=1} check {a=2} }        | {service:{checks:[{a:1}, {a:2}]}}
          Services { Checks {a=1} }                  | {Services:[{Checks:[{a:1}]}]}
          git_sync {a=1} watches {b=1.}              | {git_sync:[{a:1}] watches:[{b:1}]}
          ports {http=1} ports {dns=2}               | {ports:{http:1 dns:2}}
          notify { channels "checks" {a=1} channels "b" {a=2} } | {notify:{channels:{checks:{a:1} b:{a:2}}}}
          meta = [{a=1}] tags = []                   | {meta:{a:1} tags:[]}
          """)
  void theKeyDecidesWhetherBlocksAreAList(String hcl, String shape) throws DocumentException {
    assertEquals(shape, read("a.HCL", hcl));
  }

  @Test
  void aKeyInTwoBlocksOfOneObjectIsRefused() {
    DocumentException refusal =
        assertThrows(DocumentException.class, () -> read("a.hcl", "ports {dns=1}\nports {dns=2}"));
    assertTrue(refusal.problem().toString().startsWith("a.hcl:2:8: dns: the key is repeated"));
  }

  @Test
  void commentsAloneDeclareNothingButAnEmptyFileIsRefused() throws DocumentException {
    assertEquals("{}", read("a.hcl", "# server = true\n"));
    assertThrows(DocumentException.class, () -> read("a.hcl", ""));
  }

  @Test
  void aMisspeltKeyInHclHasItsLineAndASuggestion() {
    String result = parse("service {\n  name = \"web\"\n  prot = 80\n}").toString();
    assertTrue(result.contains("a.hcl:3:3: service.prot") && result.contains("mean port?"), result);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"a.json | {\"a\": 1}", "a.hcl.json | {\"a\": 1}", "a.yml | a: 1", "a.hcl | a = 1"})
  void aByteOrderMarkAndLineEndsChangeNothing(String name, String text) throws DocumentException {
    assertEquals("{a:1}", read(name, "\ufeff\r\n" + text + "\r\n\r\n"));
  }

  @Test
  void aTargetThatEndsWithALineBreakIsRefused() {
    String heredoc = "check { name = \"c\", interval = \"1s\", tcp = <<EOF\nlocalhost:80\nEOF\n}";
    assertTrue(
        parse(heredoc).toString().contains("is not host:port"), () -> parse(heredoc).toString());
  }

  @Test
  void modifiedHclIsAcceptedOrRefusedWithAReason() {
    assertTrue(parse(SERVICE) instanceof ParseResult.Accepted, () -> parse(SERVICE).toString());
    for (long seed = 0; seed < MUTATIONS; seed++) {
      String text = modified(new Random(seed));
      if (parse(text) instanceof ParseResult.Refused<?> refused) {
        assertFalse(refused.problems().getFirst().reason().isEmpty(), text);
      }
    }
  }

  private static ParseResult<?> parse(String hcl) {
    return DefinitionParser.file("a.hcl", bytes(hcl), List.of());
  }

  /** Deletes, repeats and overwrites parts of a file. */
  private static String modified(Random random) {
    StringBuilder text = new StringBuilder(SERVICE);
    for (int left = random.nextInt(1, 6); left > 0; left--) {
      int from = random.nextInt(text.length());
      int to = Math.min(text.length(), from + random.nextInt(1, 30));
      switch (random.nextInt(3)) {
        case 0 -> text.delete(from, to);
        case 1 -> text.insert(random.nextInt(text.length()), text.substring(from, to));
        default -> text.setCharAt(from, (char) random.nextInt(random.nextBoolean() ? 128 : 65_536));
      }
    }
    return text.toString();
  }
}
