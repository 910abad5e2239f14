package io.discovery.acceptance.differential;

import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Http;
import io.discovery.acceptance.Json;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The content of both servers while {@link FilterCases} and {@link ReadCases} read it. */
final class ReadCatalog {
  /** The id of the node {@code db1}. */
  static final String NODE_ID = "40e4a748-2192-161a-0510-9bf59fe950b5";

  /** The names of all services. */
  static final List<String> SERVICES =
      List.of("web", "db", "cache", "Mixed", "a/b", "sp ace", "café", "consul");

  private static final List<String> REGISTRATIONS =
      List.of(
          """
          {"Node": "db1", "ID": "%s", "Address": "10.0.0.1",
           "TaggedAddresses": {"lan": "10.0.0.1", "wan": "192.0.2.1"},
           "NodeMeta": {"os": "linux", "rack": "r1", "url": "http://db1:80"},
           "Service": {"ID": "db", "Service": "db", "Port": 5432, "Tags": ["primary", "v1"],
             "Meta": {"version": "4"}, "Weights": {"Passing": 10, "Warning": 0}},
           "Checks": [{"CheckID": "disk", "Name": "Disk space", "Status": "passing", "Notes": "of /"},
             {"CheckID": "db-tcp", "Name": "db", "ServiceID": "db", "Status": "warning",
              "Output": "slow\\nanswer \\"late\\"", "Type": "tcp"}]}
          """
              .formatted(NODE_ID),
          """
          {"Node": "db1", "Address": "10.0.0.1", "SkipNodeUpdate": true,
           "Service": {"ID": "web-1", "Service": "web", "Port": 80, "Tags": ["v1", "Metrics", "not"],
             "Address": "10.0.1.1", "Meta": {"version": "4", "my-key": "a b", "blank": ""},
             "TaggedAddresses": {"lan": {"Address": "10.0.1.1", "Port": 80},
               "wan": {"Address": "192.0.2.1", "Port": 8080}}},
           "Check": {"CheckID": "web-1", "Name": "web", "ServiceID": "web-1", "Status": "passing"}}
          """,
          """
          {"Node": "Web-2.example", "Address": "web2.example.test",
           "NodeMeta": {"os": "bsd", "rack": "r1", "blank": "", "my-key": "café"},
           "Service": {"ID": "web-2", "Service": "web", "Port": 8, "Tags": ["v2", "metrics", "a b"],
             "EnableTagOverride": true, "Meta": {"version": "4.5"}},
           "Checks": [{"CheckID": "disk", "Name": "Disk space", "Status": "critical", "Output": "C:\\\\"},
             {"CheckID": "web-2", "Name": "web", "ServiceID": "web-2", "Status": "passing"}]}
          """,
          """
          {"Node": "app", "Address": "2001:db8::1", "NodeMeta": {"os": "linux", "rack": "R2"},
           "Service": {"ID": "Web", "Service": "web", "Port": 443, "Tags": ["v2", "v1", "v2"]},
           "Checks": [{"CheckID": "b", "Name": "web", "ServiceID": "Web", "Status": "warning"},
             {"CheckID": "A", "Name": "web", "ServiceID": "Web", "Status": "passing"}]}
          """,
          onApp("{\"ID\": \"web-0\", \"Service\": \"web\"}"),
          onApp("{\"Service\": \"Mixed\", \"Tags\": [\"\"]}"),
          onApp("{\"ID\": \"lower\", \"Service\": \"mixed\", \"Tags\": [\"v1\"]}"),
          onApp("{\"Service\": \"a/b\", \"Port\": 1}"),
          onApp("{\"Service\": \"sp ace\", \"Tags\": [\"a+b\", \"a=b&c\"]}"),
          onApp("{\"Service\": \"café\", \"Tags\": [\"café\"]}"),
          "{\"Node\": \"bare\", \"Address\": \"10.0.0.4\"}");

  /** The checks wait for reports for longer than any run takes, so nothing changes. */
  private static final List<String> LOCAL_SERVICES =
      List.of(
          """
          {"ID": "web-a", "Name": "web", "Port": 80, "Tags": ["v1", "metrics"],
           "Meta": {"version": "4", "my-key": "a b"}, "Weights": {"Passing": 10, "Warning": 1},
           "Check": {"CheckID": "web-a", "Name": "web", "TTL": "240h", "Status": "passing"}}
          """,
          """
          {"ID": "web-b", "Name": "web", "Port": 443, "EnableTagOverride": true,
           "TaggedAddresses": {"wan": {"Address": "192.0.2.1", "Port": 8080}},
           "Check": {"CheckID": "web-b", "Name": "web", "TTL": "240h", "Status": "warning", "Notes": "of /"}}
          """,
          """
          {"Name": "cache", "Address": "cache.example.test", "Tags": ["v2"],
           "Check": {"CheckID": "cache", "Name": "cache", "TTL": "240h"}}
          """);

  /** In the order of their distance from the servers' node; {@code bare} has no coordinate. */
  private static final List<String> LOCATED = List.of(Peers.NODE, "Web-2.example", "app", "db1");

  private ReadCatalog() {}

  private static String onApp(String service) {
    return "{\"Node\": \"app\", \"Address\": \"::1\", \"SkipNodeUpdate\": true, \"Service\": %s}"
        .formatted(service);
  }

  /** Stores the content, and waits until the services of the agents are in the catalogs. */
  static void store(Peers peers) throws IOException {
    for (Peers.Peer peer : peers.both()) {
      for (String each : REGISTRATIONS) {
        peer.http().put("/v1/catalog/register", each).requireSuccess();
      }
      for (String each : LOCAL_SERVICES) {
        peer.http().put("/v1/agent/service/register", each).requireSuccess();
      }
      Eventually.awaitTrue(
          "the checks of the agent are in the catalog",
          () ->
              peer.http().get("/v1/health/node/" + Peers.NODE).json().elements().size()
                  > LOCAL_SERVICES.size());
    }
  }

  /** Gives the nodes coordinates. A server without other members stays at the origin. */
  static void locate(Peers peers) throws IOException {
    for (Peers.Peer peer : peers.both()) {
      Http http = peer.http();
      for (int i = 0; i < LOCATED.size(); i++) {
        String update =
            """
            {"Node": "%s", "Coord": {"Vec": [0.%03d, 0, 0, 0, 0, 0, 0, 0], "Error": 1.5, "Height": 0.00001}}
            """
                .formatted(LOCATED.get(i), i * i * 10);
        http.put("/v1/coordinate/update", update).requireSuccess();
      }
      Eventually.await(
          "the coordinates are stored",
          () -> http.get("/v1/coordinate/nodes").json().elements(),
          (List<Json> all) -> all.size() == LOCATED.size());
    }
  }

  /** Encodes a name or a value for a path or a query. */
  static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }
}
