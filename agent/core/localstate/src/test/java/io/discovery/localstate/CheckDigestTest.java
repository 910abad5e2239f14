package io.discovery.localstate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.parser.DefinitionParser;
import io.discovery.localstate.parser.ParseResult;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A check must not inherit the status of a definition that measures something else. */
class CheckDigestTest {
  private static long digest(String keys) {
    byte[] body =
        ("{'name':'a','interval':'10s'," + keys + "}")
            .replace('\'', '"')
            .getBytes(StandardCharsets.UTF_8);
    return switch (DefinitionParser.check("body", body, false)) {
      case ParseResult.Accepted<CheckDefinition> accepted -> accepted.value().digest();
      case ParseResult.Refused<CheckDefinition> refused -> throw new AssertionError(refused);
    };
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'method':'POST'",
        "'body':'ping'",
        "'disable_redirects':true",
        "'expect_status':[204]",
        "'expect_body':'ok'"
      })
  void eachOptionOfAnHttpCheckChangesTheDigest(String option) {
    String plain = "'http':'https://localhost/'";
    assertNotEquals(digest(plain), digest(plain + "," + option));
  }

  @Test
  void theValueOfAHeaderChangesTheDigest() {
    String start = "'http':'https://localhost/','header':";
    assertNotEquals(digest(start + "{'Accept':['a']}"), digest(start + "{'Accept':['b']}"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'http':'https://localhost/'",
        "'tcp':'localhost:443','tcp_use_tls':true",
        "'grpc':'localhost:443','grpc_use_tls':true",
        "'h2ping':'localhost:443'"
      })
  void eachTlsOptionChangesTheDigest(String kind) {
    List<String> options =
        List.of(
            "",
            ",'tls_skip_verify':true",
            ",'tls_server_name':'web'",
            ",'tls_expiry_warning':'24h'",
            ",'tls_expiry_warning':'48h'");
    assertEquals(
        options.size(), options.stream().map(each -> digest(kind + each)).distinct().count());
  }
}
