package io.discovery.acceptance.differential;

import static io.discovery.acceptance.differential.Shape.flag;
import static io.discovery.acceptance.differential.Shape.list;
import static io.discovery.acceptance.differential.Shape.member;
import static io.discovery.acceptance.differential.Shape.number;
import static io.discovery.acceptance.differential.Shape.struct;

import java.io.IOException;

/** Registers and deregisters in the catalog, and compares what is stored then. */
final class CatalogCases implements Cases {
  private static final Shape.Member INDEX = member("ModifyIndex", 5, number(7));
  private static final Shape CHECK = CatalogShapes.check(/* inTransaction= */ false, INDEX);

  private static final Shape REGISTRATION =
      struct(
          member("Datacenter", 15, CatalogShapes.DATACENTER),
          member("ID", 15, CatalogShapes.ID),
          member("Node", 99, CatalogShapes.NODE_NAME),
          member("Address", 97, CatalogShapes.ADDRESS),
          member("TaggedAddresses", 20, CatalogShapes.ADDRESSES),
          member("NodeMeta", 25, CatalogShapes.META),
          member("SkipNodeUpdate", 25, flag()),
          member("Service", 65, CatalogShapes.service(INDEX)),
          member("Check", 40, CHECK),
          member("Checks", 15, list(CHECK)));

  private static final Shape DEREGISTRATION =
      struct(
          member("Datacenter", 15, CatalogShapes.DATACENTER),
          member("Node", 98, CatalogShapes.NODE_NAME),
          member("Address", 20, CatalogShapes.ADDRESS),
          member("ServiceID", 45, CatalogShapes.SERVICE_ID),
          member("CheckID", 45, CatalogShapes.CHECK_ID));

  private static final String EXISTING =
      """
      {"Node": "n1", "ID": "%s", "Address": "192.0.2.1", "NodeMeta": {"os": "linux"},
       "Service": {"Service": "web", "Port": 80, "Tags": ["a"], "Meta": {"v": "1"}},
       "Checks": [{"CheckID": "disk", "Name": "Disk", "Status": "passing"},
                  {"CheckID": "service:web", "Name": "Web", "ServiceID": "web"}]}
      """
          .formatted(CatalogShapes.NODE_ID);

  @Override
  public void run(Peers peers, Case current) throws IOException {
    boolean deregisters = current.chance(15);
    if (deregisters || current.chance(40)) {
      current.trait("existing node");
      for (Peers.Peer each : peers.both()) {
        each.http().put("/v1/catalog/register", EXISTING).requireSuccess();
      }
    }
    String path = deregisters ? "/v1/catalog/deregister" : "/v1/catalog/register";
    String body =
        MalformedJson.maybe(
            current, (deregisters ? DEREGISTRATION : REGISTRATION).generate(current));
    CatalogShapes.noteRename(current, body);
    current.request("PUT " + path);
    current.input("PUT " + path + " " + body);
    Case.Replies replies =
        new Case.Replies(
            StoreRequests.toConsul(peers.consul().http(), "PUT", path, body),
            peers.ours().http().put(path, body));
    StoreRequests.compare(current, replies);
    if (replies.succeeded()) {
      compareStored(peers, current);
      read(peers, current, "/v1/health/service/", "web");
    }
    for (Peers.Peer each : peers.both()) {
      each.http().put("/v1/txn", "[" + CatalogShapes.REMOVE_NODES + "]").requireSuccess();
    }
  }

  /** Compares the nodes, services and checks that the shapes can have written. */
  static void compareStored(Peers peers, Case current) throws IOException {
    for (String node : new String[] {"n1", "n2"}) {
      Case.Replies stored = read(peers, current, "/v1/catalog/node/", node);
      if (!stored.consul().body().strip().equals("null")) {
        read(peers, current, "/v1/health/node/", node);
      }
    }
  }

  private static Case.Replies read(Peers peers, Case current, String route, String name)
      throws IOException {
    Case.Replies replies = current.send(peers, "GET", route + name, "");
    current.compare(
        route.replace("/v1/", "").replaceFirst("/$", ""),
        replies.consul().requireSuccess().json(),
        replies.ours().requireSuccess().json());
    return replies;
  }
}
