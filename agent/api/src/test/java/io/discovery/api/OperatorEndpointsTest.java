package io.discovery.api;

import static io.discovery.api.Responses.assertStatus;
import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertStartsWith;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(120)
class OperatorEndpointsTest {
  @AutoClose private static final RunningApi api = new RunningApi();

  @Test
  void theListOfServersShowsTheLeaderAndTheVoters() {
    String body = api.get("/v1/operator/raft/configuration").body();
    assertStartsWith(
        body,
        "{\"Servers\":[{\"ID\":\"id-1\",\"Node\":\"server1\",\"Address\":\"10.0.0.1:8300\","
            + "\"Leader\":true,\"ProtocolVersion\":\"3\",\"Voter\":true},");
    assertContains(
        body,
        "\"Address\":\"10.0.0.3:8300\",\"Leader\":false,\"ProtocolVersion\":\"3\",\"Voter\":false}],\"Index\":");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          DELETE | /v1/operator/raft/peer                           | 400 | Must specify either ?id
          DELETE | /v1/operator/raft/peer?id=id-2&address=10.0.0.2  | 400 | Must specify only one of
          DELETE | /v1/operator/raft/peer?id=nobody                 | 500 | id "nobody" was not found in the Raft configuration
          DELETE | /v1/operator/raft/peer?address=10.9.9.9:8300     | 500 | address "10.9.9.9:8300" was not found in the Raft configuration
          DELETE | /v1/operator/raft/peer?address=10.0.0.2:8300     | 200 |
          DELETE | /v1/operator/raft/peer?id=id-3                   | 200 |
          GET    | /v1/operator/raft/peer                           | 405 | method GET not allowed
          POST   | /v1/operator/raft/transfer-leader                | 200 | {"Success":true}
          PUT    | /v1/operator/raft/transfer-leader?id=id-2        | 200 | {"Success":true}
          GET    | /v1/operator/autopilot/configuration             | 200 | {"CleanupDeadServers":true,"LastContactThreshold":"200ms","MaxTrailingLogs":250,"MinQuorum":0,"ServerStabilizationTime":"10s","RedundancyZoneTag":"","DisableUpgradeMigration":false,"UpgradeVersionTag":"","CreateIndex":0,"ModifyIndex":0}
          PUT    | /v1/operator/autopilot/configuration             | 400 | Error parsing autopilot config
          PUT    | /v1/operator/autopilot/configuration?cas=x       | 400 | cas
          GET    | /v1/operator/autopilot/health                    | 429 | {"Healthy":false,"FailureTolerance":0,"Servers":[{"ID":"id-1","Name":"server1","Address":"10.0.0.1:8300","SerfStatus":"alive"
          GET    | /v1/agent/restart                                | 400 | it could not start
          PUT    | /v1/agent/restart                                | 200 |
          PUT    | /v1/agent/leave                                  | 400 | leaving would stop the cluster
          PUT    | /v1/agent/leave?force=false                      | 400 | leaving would stop the cluster
          PUT    | /v1/agent/leave?force                            | 200 |
          PUT    | /v1/agent/leave?force=yes                        | 200 |
          """)
  void requestsOfOperatorsAreAnswered(String method, String target, int status, String words) {
    assertStatus(status, api.send(method, target, ""), words == null ? "" : words);
  }
}
