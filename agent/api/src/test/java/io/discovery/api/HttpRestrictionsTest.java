package io.discovery.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.config.keys.AllowedNetworks;
import io.discovery.config.keys.HttpConfig;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpRestrictionsTest {
  @ParameterizedTest
  @CsvSource({
    "/v1/kv, /v1/kv/a, true",
    "/v1/kv/a, /v1/kv/A, false",
    "/v1/kv/a, /v1/kv/, false",
    "/v1/health/service/db, /v1/health/service/DB, true",
    "/v1/agent/token/default, /v1/agent/token/acl_token, true",
    "/v1/agent/token/acl_agent_master_token, /v1/agent/token/agent_recovery, true",
    "/v1/agent/token/default, /v1/agent/token/agent, false",
    "/, /v1/status/leader, true",
    "/, /ui/, false",
  })
  void aPrefixBlocksEveryNameOfAnObject(String prefix, String path, boolean blocked) {
    HttpConfig config = new HttpConfig(List.of(prefix), AllowedNetworks.ALL, Map.of(), false);
    assertEquals(blocked, new HttpRestrictions(config).blocks(path));
  }
}
