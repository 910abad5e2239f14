package io.discovery.spec;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The Hiera level {@code discovery_hiera} on a Puppet server. */
class HieraTest extends HieraSpec {
  private static final String PORT = "options: { port: %d, timeout: 20 }";

  @AutoClose private final FakeAgent agent = FakeAgent.answering();

  @OnEachPuppet
  void documentsAreSearchedInTheirOrderAndMergedByHiera(PuppetVersion version) {
    agent
        .with(NODE, "{\"a\": \"of %{facts.networking.hostname}\", \"h\": {\"x\": 1}}")
        .with(COMMON, "a: common\nb: [1, 2]\nh: { y: 2 }\nlookup_options: { h: { merge: deep } }")
        .with(ALL_OF_APP, ONE);
    HieraSpec level = level(version, agent.port(), LONG_TIMEOUT);
    assertEquals("of puppetmaster", level.lookup("'a'"));
    assertEquals(List.of(1L, 2L), level.lookup("'b'"));
    assertEquals(Map.of("x", 1L, "y", 2L), level.lookup("'h'"));
    assertEquals("nothing", level.lookup("'c', { default_value => 'nothing' }"));
    assertEquals(
        List.of(endpoint("web1", "192.0.2.1", 80, "app", "a")), level.lookup("'web::backends'"));
  }

  @ParameterizedTest
  @CsvSource({
    "'passing: true', /v1/health/service/app?passing&brief",
    "'tag: a b', /v1/health/service/app?tag=a%20b&passing&in-dns&brief",
    "'datacenter: away, passing: false',"
        + " /v1/health/service/app?dc=away&include-absent&brief&cached",
  })
  void optionsOfAServiceBecomeParametersOfTheRequest(String options, String path) {
    agent.with(path, ONE);
    String services = "services: { backends: { service: app, " + options + " } }";
    levelWith(
        PuppetVersion.PUPPET_8,
        agent.port(),
        "options: { port: %d, timeout: 20, " + services + " }");
    assertEquals(80L, lookup("'backends.0.port'"));
    assertEquals(List.of(path), agent.requests());
  }

  @Test
  void everyDocumentIsRequestedOnceForEachCatalog() {
    agent.with(NODE, "a: 1").with(COMMON, "b: 2").with(ALL_OF_APP, ONE);
    level(PuppetVersion.PUPPET_8, agent.port(), LONG_TIMEOUT);
    String manifest =
        "Integer[1, 20].each |$i| { notice(lookup('a'), lookup('b'), lookup('web::backends'),"
            + " lookup(\"c${i}\", { default_value => 0 })) }";
    puppet.compile(manifest);
    assertEquals(List.of(NODE, COMMON, ALL_OF_APP), agent.requests());
    puppet.compile(manifest);
    assertEquals(List.of(NODE, COMMON, ALL_OF_APP, NODE, COMMON, ALL_OF_APP), agent.requests());
  }

  @Test
  void aMissingDocumentIsEmpty() {
    agent.with(COMMON, "a: 1");
    assertEquals(1L, level(PuppetVersion.PUPPET_8, agent.port(), LONG_TIMEOUT).lookup("'a'"));
    assertEquals(List.of(NODE, COMMON), agent.requests());
  }

  /** The layout of hiera-consul, whose values are strings, too. */
  @Test
  void aFolderHasAnEntryForEachKey() {
    agent
        .with("/v1/kv/conf/node/?recurse", "[{\"Key\": \"conf/node/\", \"Value\": null}]")
        .with(
            "/v1/kv/conf/f%C3%BCr%20alle/?recurse",
            """
            [{"Key": "conf/für alle/app::port", "Value": "ODE0MA=="},
             {"Key": "conf/für alle/app::motto", "Value": "Z3LDvG4="}]
            """);
    String uris = "uris: ['kv:conf/none/', 'kv:conf/node/', 'kv:conf/f%C3%BCr%20alle/'], ";
    levelWith(PuppetVersion.PUPPET_8, agent.port(), uris + PORT);
    assertEquals("8140", lookup("'app::port'"));
    assertEquals("grün", lookup("'app::motto'"));
    assertEquals("nothing", lookup("'app', { default_value => 'nothing' }"));
  }

  @OnEachPuppet
  void anUndefinedLastNameDoesNotReadTheFolderAbove(PuppetVersion version) {
    String folder = "/v1/kv/all/?recurse";
    agent.with(folder, "[{\"Key\": \"all/a\", \"Value\": \"eA==\"}]");
    hiera(
        version,
        """
        version: 5
        hierarchy:
          - name: one
            lookup_key: discovery_hiera
            uris:
              - "kv:roles/%%{facts.none}"
              - "kv:roles/%%{facts.none}/"
              - "kv:%%{facts.networking.hostname}/%%{facts.none}%%{facts.neither}"
              - "kv:%%{facts.none}"
              - "kv:all/%%{facts.none}"
              - "kv:nodes/%%{facts.networking.hostname}/"
              - "kv:all/"
            options: { port: %d, timeout: 20 }
        """
            .formatted(agent.port()));
    assertEquals("x", lookup("'a'"));
    assertEquals(List.of("/v1/kv/nodes/puppetmaster/?recurse", folder), agent.requests());
  }

  @Test
  void anUndefinedVariableLeavesNoEmptyPartInTheKey() {
    agent.with(COMMON, "a: 1");
    levelWith(
        PuppetVersion.PUPPET_8, agent.port(), "uri: 'kv:hiera/%{facts.site}/common', " + PORT);
    assertEquals(1L, lookup("'a'"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "'[1]' | the document kv:hiera/common is not a hash but of the type array: write"
            + " keys with values",
        "'a: [' | the document kv:hiera/common cannot be read as JSON or YAML:",
        "'a: !ruby/object:Object {}' | cannot be read as JSON or YAML: Tried to load unspecified"
            + " class",
        "'a: &x [*x]' | has aliases that expand to more than 16 MiB, or that contain themselves",
        "'a: *x' | cannot be read as JSON or YAML: an alias has no anchor: quote",
      })
  void aMalformedDocumentFailsTheCatalogWhateverThePolicy(String document, String part) {
    agent.with(COMMON, document.replace("\\n", "\n"));
    level(PuppetVersion.PUPPET_8, agent.port(), LONG_TIMEOUT + "\n      on_error: default");
    assertContains(refusal("a"), part);
  }

  @Test
  void aliasesDatesAndSymbolsAreRead() {
    String document = "x: &x\n  listen: ::1\na: {<<: *x, expires: 2030-01-01}";
    agent.with(COMMON, document);
    assertEquals(
        Map.of("listen", "::1", "expires", "2030-01-01"),
        level(PuppetVersion.PUPPET_8, agent.port(), LONG_TIMEOUT).lookup("'a'"));
  }

  @Test
  void anEmptyDocumentHasNoKeys() {
    agent.with(NODE, "").with(COMMON, "a: 1");
    assertEquals(1L, level(PuppetVersion.PUPPET_8, agent.port(), LONG_TIMEOUT).lookup("'a'"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "'options: { services: { x: { service: a } }, documents: [b] }' | the option 'documents' is"
            + " unknown: use one of services, timeout, on_error, address, port, token, token_file,"
            + " tls, tls_server_name, ca_file, crl_file, cert_file, key_file, nested;"
            + " documents belong in"
            + " uris: ['kv:KEY'], outside of options",
        "'uri: \"http://127.0.0.1/x\"' | the uri 'http://127.0.0.1/x' is not supported: write"
            + " it as 'kv:KEY', such as kv:hiera/common",
        "'uri: \"kv:a?dc=b\"' | the uri 'kv:a?dc=b' is not supported",
        "'options: { services: { x: app } }' | the option 'services' is",
        "'options: { services: { x: { passing: true } } }' | the option 'services' for the key 'x'"
            + " has no service: add 'service: NAME'",
        "'options: { services: { x: { service: a, pasing: true } } }' | the option 'services' for"
            + " the key 'x': 'pasing' is unknown: use one of service, tag, datacenter, passing",
        "'options: { services: { x: { service: a, passing: yes please } } }' | 'passing' is"
            + " \"yes please\", which is invalid: use true or false",
        "'uri: \"kv:a\"\n    options: { timeout: 0 }' | the option 'timeout' is 0, which is"
            + " invalid: use a number of seconds, more than 0 and at most 30",
        "'uri: \"kv:a\"\n"
            + "    options: { on_error: old }' | the option 'on_error' is \"old\", which is"
            + " invalid: use 'fail', 'stale' or 'default'",
        "'uri: \"kv:a\"\n    options: { address: localhost }' | the option 'address' is"
            + " \"localhost\", which is invalid: use an IP address",
        "'options: { token_file: secret }' | the option 'token_file' is <hidden>, which",
        "'uri: \"kv:a\"\n    options: { port: x }' | the option 'port' is \"x\"",
      })
  void aLevelWithInvalidOptionsIsRefused(String level, String part) {
    hiera(
        PuppetVersion.PUPPET_8,
        "version: 5\nhierarchy:\n  - name: discovery\n    lookup_key: discovery_hiera\n    "
            + level.replace("\\n", "\n"));
    assertContains(refusal("x"), part);
  }
}
