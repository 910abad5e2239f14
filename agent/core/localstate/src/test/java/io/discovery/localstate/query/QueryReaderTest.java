package io.discovery.localstate.query;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.acl.AclToken;
import io.discovery.catalog.queries.PreparedQuery;
import io.discovery.document.DocumentException;
import io.discovery.document.Fields;
import io.discovery.document.HclDocument;
import io.discovery.document.Problems;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class QueryReaderTest {
  private static Fields fields(String hcl) throws DocumentException {
    byte[] bytes = hcl.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    return Fields.of(HclDocument.readObject("q.hcl", bytes), new Problems("q.hcl"));
  }

  private static String query(String top, String service) {
    return "name = 'db' %s service { service = 'pg' %s }".formatted(top, service);
  }

  private static PreparedQuery accepted(String hcl) throws DocumentException {
    Fields fields = fields(hcl);
    QueryReader.Result result = QueryReader.ofRequest(fields);
    fields.finish();
    assertEquals(List.of(), fields.problems().all());
    assertEquals(List.of(), result.refusals());
    return result.query();
  }

  private static void assertRequestRefused(String hcl, String words) throws DocumentException {
    List<QueryReader.Refusal> refusals = QueryReader.ofRequest(fields(hcl)).refusals();
    assertEquals(1, refusals.size(), refusals.toString());
    assertTrue(refusals.getFirst().reason().contains(words), refusals.toString());
  }

  private static void assertFileRefused(String hcl, String words) throws DocumentException {
    Fields fields = fields(hcl);
    var _ = QueryReader.ofFile(fields);
    assertContains(fields.problems().all().toString(), words);
  }

  @Test
  void onlyTheHashOfATokenIsKept() throws DocumentException {
    assertEquals(AclToken.hash("s3cret"), accepted(query("token = 's3cret'", "")).tokenHash());
    assertFalse(accepted(query("", "")).hasToken());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          token = '<hidden>' | "" | redacted token
          dns { ttl = 'soon' } | "" | invalid duration
          dns { ttl = '-1s' } | "" | must be >=0
          template { type = 'glob' } | "" | Bad Template.Type
          template { type = 'name_prefix_match' regexp = '(' } | "" | Bad Regexp
          template { type = 'name_prefix_match' } | near = '${nobody}' | Bad evaluation
          "" | failover { nearest_n = -1 } | Bad NearestN
          "" | failover { nearest_n = 1 targets = [{ datacenter = 'a' }] } | Targets cannot
          "" | failover { datacenters = ['b'] targets = [{ datacenter = 'a' }] } | Targets cannot
          "" | node_meta { '' = 'x' } | Key cannot be blank
          "" | node_meta { 'a b' = 'x' } | invalid characters
          """)
  void invalidValuesAreRefusedInRequestsAndFiles(String top, String service, String words)
      throws DocumentException {
    assertRequestRefused(query(top, service), words);
    assertFileRefused(query(top, service), words);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          merge = true | service.failover
          peer = 'other' | not supported
          namespace = 'other' | not supported
          failover { targets = [{ peer = 'other' }] } | not supported
          """)
  void aKeyThatWouldNotTakeEffectIsRefused(String service, String words) throws DocumentException {
    assertFileRefused(query("", service), words);
  }

  @Test
  void theServiceIsRequired() throws DocumentException {
    assertRequestRefused("name = 'db'", "Must provide a Service");
  }

  @Test
  void theNameIsOptionalOnlyInATemplateOrWithASession() throws DocumentException {
    String nameless = "service { service = 'pg' } ";
    assertRequestRefused(nameless, "bound to a session");
    assertFileRefused(nameless + "session = 's'", "name: is missing");
    assertEquals("s", accepted(nameless + "session = 's'").session());
    assertTrue(accepted(nameless + "template { type = 'name_prefix_match' }").template().enabled());
  }

  @Test
  void aNameIsLimitedAndHasNoControlCharacter() throws DocumentException {
    String start = "service { service = 'pg' } name = '";
    String longest = "n".repeat(PreparedQuery.MAX_NAME);
    assertEquals(longest, accepted(start + longest + "'").name());
    assertRequestRefused(start + longest + "n'", "too long");
    assertRequestRefused(start + "a\\nb'", "control character");
  }

  @Test
  void nodeMetadataHasTheLimitsOfConsul() throws DocumentException {
    assertEquals(64, accepted(withMeta(64, 512)).selection().nodeMeta().size());
    assertRequestRefused(withMeta(65, 1), "more than 64");
    assertRequestRefused(withMeta(1, 513), "too long");
  }

  private static String withMeta(int pairs, int length) {
    return query(
        "",
        IntStream.range(0, pairs)
            .mapToObj(i -> "k" + i + " = '" + "v".repeat(length) + "'")
            .collect(Collectors.joining(" ", "node_meta { ", " }")));
  }

  @ParameterizedTest
  @CsvSource({"'', 0", "0, 0", "-0s, 0", "+10s, 10", "1m30s, 90"})
  void theTtlIsADurationAsInGo(String ttl, int seconds) throws DocumentException {
    assertEquals(seconds, accepted(query("dns { ttl = '" + ttl + "' }", "")).ttlSeconds());
  }

  @Test
  void aTtlWithoutAUnitIsSecondsOnlyInAFile() throws DocumentException {
    String hcl = query("dns { ttl = 10 }", "");
    Fields file = fields(hcl);
    assertEquals(10, QueryReader.ofFile(file).ttlSeconds());
    assertEquals(List.of(), file.problems().all());
    assertRequestRefused(hcl, "missing unit");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "datacenters = ['rome', 'paris']",
        "targets = [{ datacenter = 'rome' peer = '' }, { datacenter = 'paris' }]"
      })
  void bothFormsOfFailoverKeepTheOrderOfDatacenters(String form) throws DocumentException {
    assertEquals(
        List.of("rome", "paris"),
        accepted(query("", "failover { " + form + " }")).selection().datacenters());
  }

  @Test
  void anEmptyCollectionIsToldFromAnAbsentOne() throws DocumentException {
    assertEquals(
        Set.of("Tags", "NodeMeta"),
        accepted(query("", "tags = [] node_meta {}")).selection().given());
  }
}
