package io.discovery.document;

import static io.discovery.fixtures.Texts.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Configuration and definition files have one shape in all formats. */
class DocumentsTest {
  private static String read(String name, String text) throws DocumentException {
    return HclDocumentTest.show(FileFormat.BY_NAME.readObject(name, bytes(text)));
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

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"a.json | {\"a\": 1}", "a.hcl.json | {\"a\": 1}", "a.yml | a: 1", "a.hcl | a = 1"})
  void aByteOrderMarkAndLineEndsChangeNothing(String name, String text) throws DocumentException {
    assertEquals("{a:1}", read(name, "\ufeff\r\n" + text + "\r\n\r\n"));
  }
}
