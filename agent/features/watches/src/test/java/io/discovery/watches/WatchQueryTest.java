package io.discovery.watches;

import static io.discovery.fixtures.Texts.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.discovery.acl.Credential;
import io.discovery.document.secret.CommandLine;
import io.discovery.document.secret.Headers;
import io.discovery.document.url.HttpUrl;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The requests of watches. */
class WatchQueryTest {
  /** Parameters as {@code name=value value,…}. */
  private static Map<String, List<String>> given(String parameters) {
    Map<String, List<String>> given = new TreeMap<>();
    for (String each : parameters.isEmpty() ? new String[0] : parameters.split(",", -1)) {
      int is = each.indexOf('=');
      given.put(each.substring(0, is), List.of(each.substring(is + 1).split("\\+", -1)));
    }
    return given;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "key | key=a/b c | /v1/kv/a/b%20c?",
        "keyprefix | prefix=a/,stale=true | /v1/kv/a/?recurse=&stale=",
        "services | '' | /v1/catalog/services?",
        "nodes | datacenter=home | /v1/catalog/nodes?dc=home",
        "service | service=web,tag=a+b,passingonly=true"
            + " | /v1/health/service/web?passing=1&tag=a&tag=b",
        "checks | '' | /v1/health/state/any?",
        "checks | state=critical | /v1/health/state/critical?",
        "checks | service=web | /v1/health/checks/web?",
        "event | name=deploy | /v1/event/list?name=deploy"
      })
  void everyTypeHasItsRequest(String type, String parameters, String target) throws Exception {
    assertEquals(target, WatchQuery.of(type, given(parameters)).target());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "'' | '' | Watch type must be specified;",
        "leaf | '' | Unsupported watch type: leaf; write one of key, keyprefix,",
        "key | '' | a watch of type \"key\" needs the parameter \"key\";",
        "nodes | service=web | a watch of type \"nodes\" has no parameter \"service\"; remove it",
        "checks | service=web,state=critical | Cannot specify service and state; choose one"
      })
  void invalidParametersAreRefusedWithTheRemedy(String type, String parameters, String why) {
    WatchQuery.InvalidWatch refusal =
        assertThrows(WatchQuery.InvalidWatch.class, () -> WatchQuery.of(type, given(parameters)));
    assertEquals(why, String.valueOf(refusal.getMessage()).substring(0, why.length()));
  }

  @Test
  void handlersGetTheSameDataAsFromConsul() throws Exception {
    WatchQuery key = WatchQuery.of("key", given("key=a"));
    assertEquals("/v1/kv/a?", key.target());
    assertEquals("{\"Key\":\"a\"}", key.shown(200, bytes("[{\"Key\":\"a\"}]")));
    assertEquals("null", key.shown(404, bytes("")));
    WatchQuery nodes = WatchQuery.of("nodes", given("datacenter=home"));
    assertEquals("/v1/catalog/nodes?dc=home", nodes.target());
    assertEquals("[]", nodes.shown(200, bytes("[]")));
  }

  @Test
  void theIdOfAWatchIsTheSameInAllVersions() throws Exception {
    Watch.Handler handler =
        new Watch.Handler.Script(CommandLine.of("/bin/true"), Duration.ofSeconds(30));
    WatchQuery key = WatchQuery.of("key", given("key=a"));
    assertEquals(
        "5809783dc514c563",
        new Watch(key, handler, Watch.Scope.CLUSTER, new Credential.Token("")).id());
    Watch.Handler request =
        new Watch.Handler.Http(
            HttpUrl.create("HTTP://u:p@h:80/a?b"),
            "PUT",
            Headers.of(Map.of("X", List.of("1", "2"), "A", List.of("3"))),
            Duration.ofSeconds(10),
            true);
    assertEquals(
        "683709dd529aafbb",
        new Watch(key, request, Watch.Scope.CLUSTER, new Credential.Token("")).id());
  }
}
