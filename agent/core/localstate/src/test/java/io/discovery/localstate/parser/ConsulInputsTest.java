package io.discovery.localstate.parser;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.catalog.registry.ServiceAddress;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.localstate.definition.Declaration;
import io.discovery.localstate.definition.DefinitionPermissions;
import io.discovery.localstate.definition.ServiceDefinition;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What Consul's decoders take, and what its clients send. */
class ConsulInputsTest {
  private static final String HTTP = "'HTTP': 'http://localhost/', 'Interval': '10s'";

  /** The members of Go's {@code api.AgentServiceRegistration}, at their zero values. */
  private static final List<String> SERVICE_ZEROS =
      List.of(
          """
          'Kind': ''
          'ID': ''
          'Tags': []
          'Port': 0
          'Ports': []
          'Address': ''
          'SocketPath': ''
          'TaggedAddresses': {}
          'EnableTagOverride': false
          'Meta': {}
          'Weights': {}
          'Checks': []
          'Proxy': {'LocalServicePort': 0, 'Mode': '', 'Upstreams': [], 'MeshGateway': {'Mode': ''}}
          'Connect': {'Native': false}
          'Connect': {'Native': false, 'SidecarService': null}
          'Namespace': ''
          'Partition': ''
          'Locality': {'Region': '', 'Zone': ''}\
          """
              .split("\n"));

  /** The same for {@code api.AgentServiceCheck} and {@code api.AgentCheckRegistration}. */
  private static final List<String> CHECK_ZEROS =
      List.of(
          """
          'ID': '', 'CheckID': '', 'Name': '', 'ServiceID': '', 'ScriptArgs': [], 'Args': [], \
          'DockerContainerID': '', 'Shell': '', 'Interval': '', 'Interval': '0s', 'Interval': 0, \
          'Timeout': '', 'Timeout': '0s', 'TTL': '', 'TTL': '0s', 'TTL': '0ms', 'TTL': 0, \
          'HTTP': '', 'Header': {}, 'Method': '', 'Body': '', 'TCP': '', 'TCPUseTLS': false, \
          'UDP': '', 'Status': '', 'Notes': '', 'TLSServerName': '', 'TLSSkipVerify': false, \
          'GRPC': '', 'GRPCUseTLS': false, 'H2PING': '', 'H2PingUseTLS': false, 'OSService': '', \
          'AliasNode': '', 'AliasService': '', 'SuccessBeforePassing': 0, 'OutputMaxSize': 0, \
          'FailuresBeforeWarning': 0, 'FailuresBeforeCritical': 0, 'Namespace': '', \
          'DeregisterCriticalServiceAfter': '', 'DeregisterCriticalServiceAfter': '0s', \
          'Partition': ''\
          """
              .split(", "));

  @Test
  void zeroValuesAndNullsOfAServiceChangeNothing() {
    for (String zero : SERVICE_ZEROS) {
      assertSameAs("{'Name': 'web'%s}", zero);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {HTTP, "'TTL': '30s'", "'TCP': ':1', 'Interval': 5", "'AliasNode': 'db'"})
  void zeroValuesAndNullsOfACheckChangeNothing(String kind) {
    for (String zero : CHECK_ZEROS) {
      if (!kind.contains(key(zero))) {
        assertSameAs("{'Name': 'web', 'Check': {" + kind + "%s}}", zero);
      }
    }
  }

  private static void assertSameAs(String form, String zero) {
    ServiceDefinition plain = request(form.formatted(""));
    for (String member : List.of(zero, key(zero) + ": null")) {
      String body = form.formatted(", " + member);
      assertEquals(new ParseResult.Accepted<>(plain, List.of()), parse(body), body);
      assertEquals(List.of(plain), file("a.json", "{'service': " + body + "}").services(), body);
    }
  }

  private static String key(String member) {
    return member.substring(0, member.indexOf(':'));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'Connect': {'Native': true}",
        "'Connect': {'SidecarService': {}}",
        "'Proxy': {'LocalServicePort': 80}",
        "'Kind': 'mesh-gateway'"
      })
  void whatAsksForAServiceMeshIsRefused(String member) {
    String result = parse("{'Name': 'web', " + member + "}").toString();
    assertContains(result, "service mesh is not supported");
  }

  @Test
  void aCheckThatOnlyNamesItsServiceIsNoCheck() {
    String body = "{'Name': 'web', 'Check': {'ServiceID': 'web', 'TTL': '0s'}}";
    assertEquals(List.of(), request(body).checks());
  }

  @Test
  void aSecondSpellingMayBeEmptyOrEqual() {
    assertEquals("c", check("'ID': '', 'CheckID': 'c', 'TTL': '5s'").id());
    assertEquals("c", check("'ID': 'c', 'CheckID': '', 'TTL': '5s', 'ttl': '5s'").id());
    assertContains(parse("{'Name': 'a', 'name': 'b'}").toString(), "the same key as Name");
  }

  @Test
  void zeroFailuresBeforeWarningIsTheDefaultInARequest() {
    String counts = ", 'FailuresBeforeWarning': 0, 'FailuresBeforeCritical': 3";
    assertEquals(3, check(HTTP + counts).handling().failuresBeforeWarning());
  }

  @Test
  void aLargeNumberInARequestIsNanoseconds() {
    CheckDefinition check = check("'TCP': ':1', 'Interval': 15000000000, 'Timeout': 2");
    assertEquals(Duration.ofSeconds(15), check.interval());
    assertEquals(Duration.ofSeconds(2), check.timeout());
  }

  @Test
  void aRegistrationKeepsItsTagsAndAddressesAlsoInTheStore() {
    String body =
        "{'Name': 'web', 'Kind': 'typical', 'Tags': ['a', '', 'a', null], 'Address': 'http://web',"
            + " 'TaggedAddresses': {'wan': {'Address': '', 'Port': 1}}}";
    ServiceDefinition registered = request(body);

    assertEquals(List.of("a", "", "a", ""), registered.service().tags());
    assertEquals("http://web", registered.service().address());
    assertEquals(Map.of("wan", new ServiceAddress("", 1)), registered.service().taggedAddresses());
    byte[] line = bytes("{'service': " + body + "}");
    assertEquals(
        List.of(registered),
        value(DefinitionParser.stored("f", line, DefinitionPermissions.FULL))
            .declaration()
            .services());
  }

  @Test
  void anIpv4AddressInTheNotationOfIpv6HasTheRolesOfIpv4() {
    ServiceDefinition mapped = request("{'Name': 'web', 'Address': '::ffff:192.0.2.7'}");
    assertEquals(Set.of("lan_ipv4", "wan_ipv4"), mapped.service().taggedAddresses().keySet());
  }

  @Test
  void keysThatConsulIgnoresGetANotice() {
    assertNotice(HTTP, "'TCP': ':1'", "tcp: is ignored, because the check also has http");
    assertNotice("'AliasNode': 'db'", "'Interval': '5s'", "interval: an alias check does not run");
    assertNotice("'TTL': '5s'", "'ServiceID': 'db'", "service_id: a check inside a service");
  }

  private static void assertNotice(String kind, String member, String notice) {
    ParseResult<ServiceDefinition> result =
        parse("{'Name': 'web', 'Check': {" + member + ", " + kind + "}}");
    assertEquals(List.of(check(kind)), value(result).checks());
    assertContains(result.toString(), notice);
  }

  @Test
  void theNameOfACheckMayEndWithASpaceUnlessItIsItsId() {
    assertEquals("alive ", check("'Name': 'alive ', 'TTL': '5s'").name());
    String result =
        DefinitionParser.check("body", bytes("{'Name': 'c ', 'TTL': 5}"), false).toString();
    assertContains(result, "ends with whitespace");
  }

  @Test
  void aListWithOneEntryStandsForThatEntryInAFile() {
    Declaration plain =
        file(
            "a.json",
            """
            {'service': {'name': 'web', 'port': 80, 'tags': ['a'], 'meta': {'k': 'v'},
              'weights': {'passing': 2}, 'tagged_addresses': {'wan': {'address': '192.0.2.1'}},
              'check': {'http': 'http://localhost/', 'interval': '5s', 'header': {'A': ['b']}}},
             'check': {'name': 'c', 'ttl': '5s'}}
            """);

    assertEquals(new CheckKind.Ttl(Duration.ofSeconds(5)), plain.checks().getFirst().kind());
    assertEquals(
        plain,
        file(
            "a.json",
            """
            {'service': [{'name': ['web'], 'port': [80], 'tags': [['a']], 'meta': [{'k': ['v']}],
              'weights': [{'passing': 2}], 'connect': [{'native': false}],
              'tagged_addresses': [{'wan': [{'address': '192.0.2.1'}]}],
              'check': [{'http': ['http://localhost/'], 'interval': ['5s'], 'ttl': ['0s'],
                         'header': [{'A': ['b']}]}]}],
             'check': [{'name': 'c', 'ttl': '5s'}]}
            """));
    assertEquals(
        plain,
        file(
            "a.hcl",
            """
            service = [{
              name = ['web'], port = [80], tags = ['a'], meta = [{ k = 'v' }]
              weights { passing = 2 }
              tagged_addresses 'wan' { address = '192.0.2.1' }
              check = [{ http = 'http://localhost/', interval = '5s', header { A = ['b'] } }]
            }]
            check { name = 'c', ttl = ['5s'] }
            """));
  }

  @Test
  void portsAreAListInHcl() {
    String hcl =
        "service { name = 'web', ports = [{ name = 'a', port = 1 }, { port = 2, default = true }]"
            + " }";
    assertEquals(2, file("a.hcl", hcl).services().getFirst().service().port());
  }

  private static CheckDefinition check(String members) {
    return request("{'Name': 'web', 'Check': {" + members + "}}").checks().getFirst();
  }

  private static ServiceDefinition request(String body) {
    return value(parse(body));
  }

  private static ParseResult<ServiceDefinition> parse(String body) {
    return DefinitionParser.service("body", bytes(body), false);
  }

  private static Declaration file(String name, String text) {
    return value(DefinitionParser.file(name, bytes(text), List.of())).declaration();
  }

  private static <T> T value(ParseResult<T> result) {
    if (result instanceof ParseResult.Accepted<T> accepted) {
      return accepted.value();
    }
    throw new AssertionError(result.toString());
  }

  private static byte[] bytes(String text) {
    return text.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
  }
}
