package io.discovery.spec;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Keys that name a service themselves, so that {@code hiera.yaml} need not list it. */
class HieraServiceKeyTest extends HieraSpec {
  private static final String DB = "/v1/health/service/db?passing&in-dns&brief";

  private static final String THREE =
      """
      [{"Node":{"Node":"web2","Address":"192.0.2.2","Datacenter":"home"},
        "Service":{"ID":"db","Address":"","Port":5432}},
       {"Node":{"Node":"web2","Address":"192.0.2.2","Datacenter":"home"},
        "Service":{"ID":"db-again","Address":"","Port":5432}},
       {"Node":{"Node":"web1","Address":"192.0.2.1","Datacenter":"home"},
        "Service":{"ID":"db","Address":"2001:db8::1","Port":5433}}]
      """;

  @AutoClose private final FakeAgent agent = FakeAgent.answering();

  private void withoutDocuments(int port, String options) {
    levelWith(PuppetVersion.PUPPET_8, port, "options: { port: %d, " + options + " }");
  }

  @OnEachPuppet
  void anyServiceIsFoundAsHashesAndAsStrings_alsoThroughAnAlias(PuppetVersion version) {
    String data =
        """
        pool: "%{alias('discovery::host_ports::db?min=2')}"
        first: "%{lookup('discovery::endpoints::db.0.node')}"
        """;
    agent.with(COMMON, data).with(DB, THREE);
    level(version, agent.port(), "");
    String all =
        "[lookup('pool'), lookup('first'), lookup('discovery::endpoints::db', Array,"
            + " 'unique').size]";
    assertEquals(
        List.of(List.of("[2001:db8::1]:5433", "192.0.2.2:5432"), "web1", 3L),
        value(puppet.compile("notify { 'n': message => " + all + " }")));
    assertEquals(List.of(NODE, COMMON, DB), agent.requests());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "db?passing=false&min=0 | db?include-absent&brief",
        "db?passing=true | db?passing&brief",
        "db?tag=a%20b&datacenter=away | db?dc=away&tag=a%20b&passing&in-dns&brief&cached",
        "a%2Eb | a.b?passing&in-dns&brief",
        "a::b | a%3A%3Ab?passing&in-dns&brief",
      })
  void optionsInTheKeyBecomeParametersOfTheRequest(String key, String request) {
    agent.with("/v1/health/service/" + request, ONE);
    withoutDocuments(agent.port(), "");
    assertEquals(List.of("192.0.2.1:80"), lookup("'discovery::host_ports::" + key + "'"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "endpoints:: | names no service",
        "endpoints::db?passing | has 'passing', which is not OPTION=VALUE",
        "endpoints::db?tag=a&tag=b | sets 'tag' twice",
        "endpoints::db?minimum=1 | 'minimum' is unknown: use one of service, tag, datacenter,",
        "endpoints::db?min=-1 | 'min' is \"-1\", which is invalid: use a whole number",
        "endpoints::db?passing=no | 'passing' is \"no\", which is invalid: use true or false",
        "endpoints::%FF | is not valid UTF-8",
        "endpoints::db?min=4 | has 3 healthy endpoints, fewer than its minimum of 4: lower 'min',"
            + " or find the cause with: discovery why db",
        "host_ports::db?min=3 | has 2 healthy endpoints, fewer than its minimum of 3",
        "host_ports::a;b?min=1 | find the cause with: discovery why a\\;b",
        "host_ports::portless | has the instance 'app' on web1, which has no port",
      })
  void anInvalidKeyOrTooFewEndpointsFailTheCatalogWhateverThePolicy(String key, String part) {
    agent
        .with(DB, THREE)
        .with("/v1/health/service/a%3Bb?passing&in-dns&brief", "[]")
        .with("/v1/health/service/portless?passing&in-dns&brief", ONE.replace(":80", ":0"));
    withoutDocuments(agent.port(), "on_error: default");
    assertContains(refusal("discovery::" + key), "the key 'discovery::" + key + "'", part);
  }

  @OnEachPuppet
  void aDotInANameOrTagIsRefused_butAnIndexSelectsAnElement(PuppetVersion version) {
    for (String tag : List.of("a", "v1", "v1.2")) {
      agent.with(APP + "?tag=" + tag + "&passing&in-dns&brief", ONE);
    }
    agent.with(ALL_OF_APP, ONE.replace("\"a\"", "\"A.7.1\""));
    agent.with(COMMON, "pool: \"%{alias('discovery::host_ports::app?tag=v1.2')}\"");
    level(version, agent.port(), "on_error: default");
    String prefix = "discovery::host_ports::app";
    for (String rest : List.of(".example", "?tag=v1.x", "?tag=v1.2&min=1", "?tag=a.7.1")) {
      assertContains(refusal(prefix + rest), "the key '" + prefix + rest + "' has a dot", "%2E");
    }
    assertContains(puppet.refuse("lookup('" + prefix + "?tag=v1') lookup('pool')"), "%2E");
    for (String key : List.of("%s?tag=a.0", "\"%s?tag=v1\".0", "%s?tag=v1%%2E2&min=1.0")) {
      assertEquals("192.0.2.1:80", lookup("'" + key.formatted(prefix) + "'"));
    }
  }

  @Test
  void aServiceWithAMinimumIsNeverTreatedAsMissing() {
    withoutDocuments(FakeAgent.closedPort(), "timeout: 0.3, on_error: default");
    assertEquals("none", lookup("'discovery::endpoints::db', { default_value => none }"));
    String message = refusal("discovery::endpoints::db?min=0");
    assertContains(message, "so the service 'db' is not available: run");
  }

  @Test
  void aListedServiceAndTheFunctionHaveAMinimumToo() {
    agent.with(DB, ONE);
    withoutDocuments(agent.port(), "services: { pool: { service: db, min: 2 } }");
    String call = "notice(discovery::endpoints('db', { port => %d, min => %d, %s }))";
    puppet.compile(call.formatted(agent.port(), 1, ""));
    for (String message :
        List.of(refusal("pool"), puppet.refuse(call.formatted(agent.port(), 2, "default => []")))) {
      assertContains(message, "has 1 healthy endpoint, fewer than");
    }
    String down = call.formatted(FakeAgent.closedPort(), 1, "on_error => default, timeout => 0.3");
    assertTrue(puppet.refuse(down).contains("so the endpoints are unknown"));
  }
}
