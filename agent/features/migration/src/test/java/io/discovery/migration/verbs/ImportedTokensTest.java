package io.discovery.migration.verbs;

import static io.discovery.api.Responses.assertStatus;
import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.api.AclApi;
import io.discovery.api.RunningApi;
import io.discovery.api.json.Json;
import io.discovery.command.ApiClient;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which of Consul's tokens work after an import. */
@Timeout(120)
class ImportedTokensTest {
  private static final String SECRET = "33333333-3333-4333-8333-333333333333";
  private static final long NOW = Instant.parse("2020-01-01T00:00:00Z").toEpochMilli();

  @AutoClose private final RunningApi api = AclApi.start();

  /** Imports one token; returns the report. */
  private String copy(String secret, String more) {
    String json =
        "{'AccessorID': '22222222-2222-4222-8222-222222222222', 'SecretID': '%s', %s}"
            .formatted(secret, more)
            .replace('\'', '"');
    ConsulState state = new ConsulState();
    state.tokens.add(Json.read(json.getBytes(StandardCharsets.UTF_8), ConsulState.Grantee.class));
    StringWriter report = new StringWriter();
    ApiClient client =
        new ApiClient("127.0.0.1:" + api.port(), AclApi.ADMIN, "", /* stale= */ false, null);
    ImportRun run =
        new ImportRun(
            client,
            /* dryRun= */ false,
            /* detailed= */ true,
            /* overwrite= */ true,
            new PrintWriter(report));
    new AclImport(run).copy(state, NOW);
    run.print();
    return report.toString().replaceAll("\\s+", " ");
  }

  private HttpResponse<String> self() {
    return api.get("/v1/acl/token/self?token=" + SECRET);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'AuthMethod': 'k8s'                      | 1 tokens from a login
          'Rules': 'operator = read'               | 1 legacy tokens
          'ExpirationTime': '2019-12-31T23:59:59Z' | 1 tokens that have expired
          'ExpirationTime': 'unreadable'           | tokens 0 0 0 1
          """)
  void aTokenThatWouldMeanSomethingElseHereIsNotImported(String keys, String reason) {
    String report = copy(SECRET, keys);
    assertTrue(report.contains(reason) && !report.contains(SECRET), report);
    assertStatus(403, self());
  }

  @ParameterizedTest
  @CsvSource({"<hidden>, give a management token", "s3cr3t, acl.tokens.initial_management"})
  void aSecretThatIsNoUuidIsRefusedWithARemedy(String secret, String remedy) {
    String report = copy(secret, "'Description': 'ci'");
    assertContains(report, "tokens 0 0 0 1", remedy);
    assertLacks(report, "s3cr3t");
  }

  @Test
  void aManagementTokenThatBothSidesHaveIsNoRefusal() {
    String report = copy(AclApi.ADMIN, "'Description': 'initial'");
    assertContains(report, "tokens 0 0 0 0", "another token in discovery");
  }

  @Test
  void aSecondImportTakesAwayWhatATokenHasLost() {
    assertTrue(
        copy(SECRET, "'ServiceIdentities': [{'ServiceName': 'web'}]").contains("tokens 1 0 0 0"));
    assertTrue(self().body().contains("web"));
    assertTrue(copy(SECRET, "'Policies': [{'ID': 'deleted'}]").contains("tokens 0 1 0 0"));
    assertStatus(200, self());
    assertFalse(self().body().contains("web"));
  }
}
