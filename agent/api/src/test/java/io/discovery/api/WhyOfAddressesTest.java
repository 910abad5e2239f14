package io.discovery.api;

import static io.discovery.api.Responses.assertStatus;
import static io.discovery.fixtures.Texts.assertStartsWith;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.api.json.Json;
import io.discovery.api.model.ExplanationJson;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code why} for healthy instances whose address or name is of no use in DNS. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class WhyOfAddressesTest {
  @AutoClose private final RunningApi api = new RunningApi();

  private ExplanationJson why(String node, String service, String address, String more) {
    String body =
        "{'Node': '%s', 'Address': '192.0.2.1', 'Service': {'Service': '%s', 'Address': '%s'%s}}"
            .formatted(node, service, address, more);
    assertStatus(200, api.put("/v1/catalog/register", body.replace('\'', '"')));
    byte[] answer = api.get("/v1/agent/why/" + service).body().getBytes(StandardCharsets.UTF_8);
    return Json.read(answer, ExplanationJson.class);
  }

  private static String findings(ExplanationJson of) {
    return of.instances().stream()
        .flatMap(each -> each.steps().stream())
        .filter(step -> !step.finding().equals("fine"))
        .map(step -> step.link() + " " + step.finding() + ": " + step.text())
        .collect(Collectors.joining("\n"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "https://host",
        "host:8080",
        "10.0.0.1:80",
        "[::1]:80",
        "fe80::1%eth0",
        "two words",
        " ",
        "10.0.0.1 ",
        "10.0.0.256",
        "10.0.0",
        "10.0.0.0/8",
        "a..b",
        ".",
        "/run/web.sock",
        "*.example.test",
        "-a.example.test",
        "bücher.example.test"
      })
  void anAddressThatNoClientCanUseStopsTheInstance(String address) {
    ExplanationJson found = why("n", "web", address, "");
    assertFalse(found.answered());
    assertStartsWith(
        findings(found),
        "address stops: its address, \""
            + address
            + "\", is neither an IP address nor a host name");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "10.0.0.1", "fd00::1", "db.service.consul", "my_host.node.CONSUL."})
  void anIpAddressOrANameInTheDomainNeedsNoRemark(String address) {
    assertEquals("", findings(why("n", "web", address, "")));
  }

  @Test
  void theLimitsOfAnAliasAreNoted() {
    ExplanationJson alone = why("n", "db", "1db.example.test", "");
    assertTrue(alone.answered());
    assertTrue(findings(alone).contains("DNS returns only an alias (CNAME)"), findings(alone));
    assertTrue(findings(why("m", "db", "", "")).contains("omitted from answers to A queries"));
  }

  @Test
  void aTaggedAddressThatDnsAnswersMakesUpForTheAddress() {
    String tagged = ", 'TaggedAddresses': {'%s': {'Address': '%s'}}";
    assertEquals(
        "", findings(why("n", "web", "https://host", tagged.formatted("lan_ipv4", "10.0.0.1"))));
    ExplanationJson onlyIpv6 =
        why("n", "web", "https://host", tagged.formatted("lan_ipv6", "fd00::1"));
    assertTrue(onlyIpv6.answered());
    assertTrue(
        findings(onlyIpv6).endsWith("clients can use only the IPv6 address in tagged_addresses"));
    assertFalse(why("n", "web", "https://host", tagged.formatted("wan", "10.0.0.1")).answered());
  }

  @Test
  void aServiceWhoseNameIsNoLabelIsNotAnswered() {
    assertTrue(findings(why("n", "web.prod", "", "")).startsWith("name stops"));
    assertTrue(findings(why("n", "w".repeat(64), "", "")).startsWith("name stops"));
  }
}
