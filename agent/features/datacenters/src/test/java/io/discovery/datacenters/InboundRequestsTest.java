package io.discovery.datacenters;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.discovery.acl.Caller;
import io.discovery.acl.Credential;
import io.discovery.acl.Permissions.BuiltIn;
import io.discovery.backend.forwarding.ForwardedRequest;
import io.discovery.backend.forwarding.ForwardingCodec;
import io.discovery.rpc.Call;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a request of Paris may be at home. */
class InboundRequestsTest {
  private static ForwardedRequest limit(
      String method, String about, Caller caller, boolean readOnly) {
    ForwardedRequest sent =
        new ForwardedRequest(
            method,
            "/v1/kv/a",
            List.of(),
            new byte[0],
            "web1",
            about,
            caller,
            new Credential.Agent(caller, "web1", List.of()));
    Call call =
        new Call(Call.Method.FORWARD_HTTP, "of-an-agent", 1000, ForwardingCodec.encode(sent));
    Call limited = InboundRequests.limit(call, "paris", "home", readOnly);
    assertEquals("", limited.token());
    return ForwardingCodec.decodeRequest(limited.body());
  }

  private static Caller client(BuiltIn permissions) {
    return new Caller.Remote("paris", "root", permissions);
  }

  @Test
  void theConnectionDecidesWhereAClientIs_andItsNodeIsNoneOfOurs() {
    ForwardedRequest request =
        limit("PUT", "", new Caller.Remote("home", "root", BuiltIn.ALL), false);
    assertEquals(client(BuiltIn.ALL), request.caller());
    assertEquals("web1.paris", request.node());
  }

  @Test
  void aRequestInTheNameOfOneOfOurCallersOrForOneOfOurAgentsIsRefused() {
    for (Caller caller :
        List.of(
            new Caller.Agent("web1"),
            new Caller.LocalUser("root", true),
            new Caller.Certificate("web1", "", ""),
            new Caller.Host("192.0.2.1", true))) {
      assertThrows(IllegalArgumentException.class, () -> limit("GET", "", caller, false));
    }
    assertThrows(
        IllegalArgumentException.class, () -> limit("GET", "db1", client(BuiltIn.ALL), false));
  }

  @ParameterizedTest
  @CsvSource({"ALL, READ_ONLY", "PUBLIC, PUBLIC", "NONE, NONE"})
  void readOnlyLowersPermissionsAndNeverRaisesThem(BuiltIn there, BuiltIn here) {
    assertEquals(client(here), limit("GET", "", client(there), true).caller());
  }

  @ParameterizedTest
  @ValueSource(strings = {"PUT", "POST", "DELETE"})
  void readOnlyRefusesEveryWrite(String method) {
    String why =
        String.valueOf(
            assertThrows(
                    IllegalArgumentException.class,
                    () -> limit(method, "", client(BuiltIn.ALL), true))
                .getMessage());
    assertContains(why, "paris has read-only access to home");
  }
}
