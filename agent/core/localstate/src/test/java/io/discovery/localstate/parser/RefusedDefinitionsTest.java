package io.discovery.localstate.parser;

import static io.discovery.fixtures.Texts.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.discovery.document.Problem;
import io.discovery.localstate.definition.Declared;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

class RefusedDefinitionsTest {
  private static final Set<String> CONFIG_KEYS = Set.of("node_name", "ports", "server");

  /** A definition that is refused, and the message without its place. */
  private record Refused(String json, String... messages) {}

  private static String service(String rest) {
    return "{\"service\": {\"name\": \"web\", " + rest + "}}";
  }

  private static String check(String rest) {
    return "{\"check\": {\"name\": \"c\", " + rest + "}}";
  }

  private static final List<Refused> REFUSED =
      List.of(
          new Refused("{\"servcie\": {}}", "servcie: unknown key; did you mean service?"),
          new Refused("{\"node_nmae\": \"x\"}", "node_nmae: unknown key; did you mean node_name?"),
          new Refused(service("\"prot\": 80"), "service.prot: unknown key; did you mean port?"),
          new Refused(
              check("\"ttl\": \"5s\", \"intervall\": 1"),
              "check.intervall: unknown key; did you mean interval?"),
          new Refused(
              "{\"service\": []}",
              "service: is a list, not an object ([]); write an object, with its keys"
                  + " between { and }"),
          new Refused(
              "{\"services\": {\"name\": \"web\"}}",
              "services: is an object, not a list ({…}); write it between [ and ]"),
          new Refused(
              "{\"service\": {\"port\": 80}}",
              "service.name: a service needs a name; write \"name\": \"web\""),
          new Refused(
              "{\"service\": {\"name\": 5}}",
              "service.name: is a number, not a string (5); write it in double quotes"),
          new Refused(
              service("\"port\": 99999"),
              "service.port: is not between 0 and 65535 (99999); write a whole number from 0 to"
                  + " 65535"),
          new Refused(
              service("\"address\": \"0.0.0.0\""),
              "service.address: is a wildcard address, to which clients cannot connect"
                  + " (\"0.0.0.0\"); write the address of the service, or remove the key to use the"
                  + " address of the node"),
          new Refused(
              service("\"address\": \"10.0.0.1 \""),
              "service.address: is not an address (\"10.0.0.1 \"); write only an IP address or a"
                  + " host name"),
          new Refused(
              service("\"meta\": {\"a b\": \"x\"}"),
              "service.meta: has an invalid key ({…}); use 1 to 128 letters, digits, - or _ in each"
                  + " key"),
          new Refused(
              service("\"weights\": {\"passing\": 0}"),
              "service.weights.passing: is not between 1 and 65535 (0); write a whole number from"
                  + " 1 to 65535"),
          new Refused(
              service("\"protect_threshold\": 0.5"),
              "service.protect_threshold: is not a whole number (0.5); write a whole number from 0"
                  + " to 100"),
          new Refused(
              service("\"meta\": {\"protect_threshold\": \"half\"}"),
              "service.meta: has a protect_threshold that is not a whole number from 0 to 100"
                  + " ({…}); write \"protect_threshold\": 50 as a key of the service, outside"
                  + " \"meta\""),
          new Refused(
              service("\"check\": {\"id\": \"_node_maintenance\", \"ttl\": 5}"),
              "service.check.id: the prefix of this id is reserved for the agent's own checks"
                  + " (\"_node_maintenance\"); choose another id"),
          new Refused(
              service("\"connect\": {\"native\": true}"),
              "service.connect: service mesh is not supported ({…}); remove it"),
          new Refused(
              service("\"announce\": \"later\""),
              "service.announce: is not a known value (\"later\"); write at_once or after_run"),
          new Refused(
              service("\"check\": {\"id\": \"announce:web\", \"ttl\": 5}"),
              "service.check.id: the prefix \"announce:\" is reserved for the agent's own checks,"
                  + " so this id is not allowed (\"announce:web\"); choose another id"),
          new Refused(
              service("\"ports\": [{\"name\": \"a\", \"port\": 1}]"),
              "service.ports: has 0 default ports ([…]); write \"default\": true in"
                  + " exactly one entry"),
          new Refused(
              service("\"kind\": \"connect-proxy\""),
              "service.kind: service mesh is not supported (\"connect-proxy\"); remove" + " it"),
          new Refused(
              "{\"services\": [{\"name\": \"web\"}, {\"name\": \"x\", \"id\": \"web\"}]}",
              "services[1].id: the service id is already used by the definition in line 1"
                  + " (\"web\"); give each service its own id"),
          new Refused(
              "{\"checks\": [{\"name\": \"a\", \"ttl\": 5}, {\"name\": \"a\", \"ttl\": 5}]}",
              "checks[1].id: the check id is already used by the definition in line 1 (\"a\"); give"
                  + " each check its own id"),
          new Refused(
              "{\"check\": {\"ttl\": \"5s\"}}",
              "check.name: a check needs a name; write \"name\": \"what it checks\""),
          new Refused(
              "{\"check\": {\"id\": \"serfHealth\", \"ttl\": \"5s\"}}",
              "check.id: is the id of the cluster's own check (\"serfHealth\"); choose another id"),
          new Refused(
              check("\"notes\": \"\""),
              "check: the check has no key that selects its kind; add one of the keys"
                  + " alias_service, args, docker_container_id, grpc, h2ping, http, os_service,"
                  + " puppet, resolver, tcp, ttl or udp"),
          new Refused(
              check("\"http\": \"http://x/\", \"udp\": \"x:1\", \"interval\": 5"),
              "check.udp: a check can have only one kind, but this one has http and udp;"
                  + " write a separate check for each kind"),
          new Refused(
              check("\"script\": \"/bin/x -y\", \"args\": [\"/bin/x\"], \"interval\": 5"),
              "check.script: the check also has \"args\"; keep one of the two"),
          new Refused(
              check("\"args\": \"/bin/x -y\", \"interval\": 5"),
              "check.args: is a string, not a list; write it between [ and ]"),
          new Refused(
              check("\"args\": [\"x\"]"),
              "check.interval: the script check needs an interval; write \"interval\": \"10s\""),
          new Refused(
              check("\"args\": [\"x\"], \"interval\": \"0s\""),
              "check.interval: must be greater than zero (\"0s\"); write \"interval\": \"10s\""),
          new Refused(
              check("\"args\": [\"x\"], \"interval\": \"10 s\""),
              "check.interval: invalid duration (\"10 s\"); write 10s, 1m30s, 500ms or a bare"
                  + " number of seconds, at most ten years"),
          new Refused(
              check("\"ttl\": \"30s\", \"interval\": \"10s\""),
              "check.interval: a ttl check does not run at intervals (\"10s\"); remove either"
                  + " \"interval\" or \"ttl\""),
          new Refused(
              check("\"ttl\": \"0s\""),
              "check.ttl: must be greater than zero (\"0s\"); write \"ttl\": \"30s\""),
          new Refused(
              check("\"ttl\": \"30s\", \"status\": \"ok\""),
              "check.status: is not a status (\"ok\"); write \"passing\", \"warning\" or"
                  + " \"critical\""),
          new Refused(
              check("\"tcp\": \"localhost\", \"interval\": 5"),
              "check.tcp: is not host:port (\"localhost\"); write localhost:8140 or [::1]:8140"),
          new Refused(
              check("\"tcp\": \"::1:22\", \"interval\": 5"),
              "check.tcp: is not host:port (\"::1:22\"); write localhost:8140 or [::1]:8140"),
          new Refused(
              check("\"tcp\": \"localhost:99999\", \"interval\": 5"),
              "check.tcp: is not host:port (\"localhost:99999\"); write localhost:8140 or"
                  + " [::1]:8140"),
          new Refused(
              check("\"http\": \"localhost:8080/health\", \"interval\": 5"),
              "check.http: is not an http or https URL; write" + " http://127.0.0.1:8080/health"),
          new Refused(
              check("\"h2ping\": \"localhost\", \"interval\": 5"),
              "check.h2ping: is not host:port (\"localhost\"); write localhost:8140 or"
                  + " [::1]:8140"),
          new Refused(
              check("\"grpc\": \"localhost/x\", \"interval\": 5"),
              "check.grpc: is not host:port or host:port/service (\"localhost/x\"); write"
                  + " localhost:50051 or localhost:50051/my.Service"),
          new Refused(
              check("\"docker_container_id\": \"db\", \"interval\": 5"),
              "check.docker_container_id: a docker check needs a command; write \"args\":"
                  + " [\"/bin/check\"] with the path of a program in the container"),
          new Refused(
              check("\"docker_container_id\": \"../x\", \"args\": [\"x\"], \"interval\": 5"),
              "check.docker_container_id: is not the id or the name of a container (\"../x\");"
                  + " write an id or a name that \"docker ps\" shows"),
          new Refused(
              check("\"os_service\": \"-H evil\", \"interval\": 5"),
              "check.os_service: is not the name of a systemd unit (\"-H evil\"); write a name that"
                  + " \"systemctl list-units\" shows"),
          new Refused(
              check("\"udp\": \"localhost\", \"interval\": 5"),
              "check.udp: is not host:port (\"localhost\"); write localhost:8140 or [::1]:8140"),
          new Refused(
              check("\"http\": \"http://x/\", \"interval\": 5, \"expect_status\": [200, 99]"),
              "check.expect_status: has an entry that is not a whole number from 100 to 599 ([…]);"
                  + " write [100]"),
          new Refused(
              check("\"tcp\": \"x:1\", \"interval\": 5, \"failures_before_warning\": 2"),
              "check.failures_before_warning: must not exceed failures_before_critical (0), but is"
                  + " higher (2); write at most 0"),
          new Refused(
              check("\"tcp\": \"x:1\", \"interval\": 5, \"low_flap_threshold\": 40"),
              "check.low_flap_threshold: must not exceed high_flap_threshold (30), but is higher"
                  + " (40); write at most 30"),
          new Refused(
              check("\"puppet\": {\"max_age\": \"0s\"}, \"interval\": 60"),
              "check.puppet.max_age: must be greater than zero (\"0s\"); write \"max_age\":"
                  + " \"1h\""),
          new Refused(
              check("\"puppet\": {\"state_dir\": \"state\"}, \"interval\": 60"),
              "check.puppet.state_dir: is not an absolute path (\"state\"); write"
                  + " \"/run/discovery/puppet\""),
          new Refused(
              check("\"puppet\": \"1h\", \"interval\": 60"),
              "check.puppet: is a string, not an object; write an object, with its keys"
                  + " between { and }"),
          new Refused(
              check("\"puppet\": {}"),
              "check.interval: the puppet check needs an interval; write \"interval\": \"10s\""),
          new Refused(
              check("\"puppet\": {\"maxAges\": 5}, \"interval\": 60"),
              "check.puppet.maxAges: unknown key; did you mean max_age?"));

  @TestFactory
  List<DynamicTest> invalidDefinitionsAreRefusedWithARemedy() {
    List<DynamicTest> tests = new ArrayList<>();
    for (Refused refused : REFUSED) {
      tests.add(
          DynamicTest.dynamicTest(
              refused.json(),
              () -> {
                ParseResult.Refused<Declared> parsed = refuse(parse(refused.json()));
                List<String> messages = new ArrayList<>();
                parsed.problems().forEach(problem -> messages.add(withoutPosition(problem)));
                assertEquals(List.of(refused.messages()), messages);
              }));
    }
    return tests;
  }

  private static String withoutPosition(Problem problem) {
    return problem.toString().replaceFirst("^f:\\d+:\\d+: ", "");
  }

  @Test
  void allProblemsOfADefinitionAreReportedTogether() {
    ParseResult.Refused<Declared> refused =
        refuse(parse(service("\"port\": -1, \"tags\": \"x\", \"checks\": [{\"tpc\": \"a:1\"}]")));
    List<String> keys = new ArrayList<>();
    refused.problems().forEach(problem -> keys.add(problem.key()));
    assertEquals(
        List.of("service.tags", "service.port", "service.checks[0]", "service.checks[0].tpc"),
        keys);
  }

  @Test
  void namesTagsAndMetadataHaveMaximumSizes() {
    refuse(parse("{\"service\": {\"name\": \"" + "x".repeat(256) + "\"}}"));
    refuse(parse("{\"service\": {\"name\": \"a\\nb\"}}"));
    refuse(parse(service("\"id\": \"" + "x".repeat(256) + "\"")));
    refuse(parse(service("\"id\": \"web \"")));
    refuse(parse(service("\"tags\": [\"" + "x".repeat(1025) + "\"]")));
    StringBuilder tags = new StringBuilder("\"0\"");
    StringBuilder meta = new StringBuilder("\"k0\": \"\"");
    for (int i = 1; i <= 256; i++) {
      tags.append(", \"").append(i).append('"');
      if (i <= 64) {
        meta.append(", \"k").append(i).append("\": \"\"");
      }
    }
    refuse(parse(service("\"tags\": [" + tags + "]")));
    refuse(parse(service("\"meta\": {" + meta + "}")));
    refuse(parse(service("\"meta\": {\"k\": \"" + "x".repeat(513) + "\"}")));
    refuse(parse(service("\"meta\": {\"consul-x\": \"y\"}")));
    refuse(parse(check("\"ttl\": 5, \"notes\": \"" + "x".repeat(4097) + "\"")));
  }

  private static ParseResult<Declared> parse(String json) {
    return DefinitionParser.file("f", bytes(json), CONFIG_KEYS);
  }

  @SuppressWarnings("unchecked")
  private static <T> ParseResult.Refused<T> refuse(ParseResult<T> parsed) {
    return assertInstanceOf(ParseResult.Refused.class, parsed);
  }
}
