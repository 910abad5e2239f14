package io.discovery.acceptance.differential;

import static io.discovery.acceptance.differential.Shape.literals;
import static io.discovery.acceptance.differential.Shape.member;
import static io.discovery.acceptance.differential.Shape.struct;
import static io.discovery.acceptance.differential.Shape.text;

import java.io.IOException;
import java.util.List;
import java.util.StringJoiner;

/** The transactions among the {@link StoreCases}. */
final class StoreTransactions {
  private static final Shape INDEX = literals("0", "$INDEX", "$INDEX", "$INDEX", "$INDEX", "1");
  private static final Shape.Member MODIFY_INDEX = member("ModifyIndex", 70, INDEX);
  private static final Shape.Member VERB =
      member(
          "Verb",
          99,
          text(
              "set",
              "set",
              "set",
              "set",
              "set",
              "set",
              "cas",
              "cas",
              "cas",
              "get",
              "get",
              "get",
              "delete",
              "delete",
              "delete-cas",
              "delete-cas",
              "SET"));

  private static final Shape OF_KEY =
      struct(
          member(
              "Verb",
              99,
              text(
                  "set",
                  "set",
                  "cas",
                  "lock",
                  "unlock",
                  "get",
                  "get-tree",
                  "check-index",
                  "check-session",
                  "check-not-exists",
                  "delete",
                  "delete-cas",
                  "delete-tree",
                  "get-or-empty")),
          member("Key", 99, text("$P/a", "$P/a", "$P/held", "$P/held", "$P/new", "$P/", "$P//ü")),
          member(
              "Value",
              60,
              literals(
                  "\"\"",
                  "\"MQ==\"",
                  "\"MQ==\"",
                  "\"Mg==\"",
                  "\"AP8=\"",
                  "\"AP8=\"",
                  "\"YWJj\\nZA==\\n\"",
                  "[104,105]",
                  "\"Mg\"",
                  "\"?\"")),
          member("Flags", 25, literals("0", "7", "7", "18446744073709551615")),
          member("Index", 70, INDEX),
          member("Session", 70, text("$HOLDER", "$HOLDER", "$OTHER", CatalogShapes.NODE_ID)),
          member("Namespace", 3, text("")));

  private static final Shape NODE =
      struct(
          member("ID", 25, CatalogShapes.ID),
          member("Node", 95, CatalogShapes.NODE_NAME),
          member("Address", 80, CatalogShapes.ADDRESS),
          member("Datacenter", 15, CatalogShapes.DATACENTER),
          member("TaggedAddresses", 20, CatalogShapes.ADDRESSES),
          member("Meta", 25, CatalogShapes.META),
          MODIFY_INDEX);

  private static final List<Shape> OPERATIONS =
      List.of(
          struct(member("KV", 100, OF_KEY)),
          struct(member("KV", 100, OF_KEY)),
          struct(member("Node", 100, struct(VERB, member("Node", 99, NODE)))),
          struct(
              member(
                  "Service",
                  100,
                  struct(
                      VERB,
                      member("Node", 99, CatalogShapes.NODE_NAME),
                      member("Service", 99, CatalogShapes.service(MODIFY_INDEX))))),
          struct(
              member(
                  "Check",
                  100,
                  struct(
                      VERB,
                      member(
                          "Check",
                          99,
                          CatalogShapes.check(/* inTransaction= */ true, MODIFY_INDEX))))));

  private StoreTransactions() {}

  static void run(Peers peers, Case current, StoreContent content) throws IOException {
    StringJoiner operations = new StringJoiner(",", "[", "]");
    int count = current.chance(70) ? 1 : 2 + current.random().nextInt(2);
    for (int i = 0; i < count; i++) {
      operations.add(current.oneOf(OPERATIONS).generate(current));
    }
    current.request("PUT /v1/txn");
    String body = MalformedJson.maybe(current, operations.toString());
    CatalogShapes.noteRename(current, body);
    Case.Replies replies = content.exchange("PUT", "/v1/txn", body);
    if (replies.consul().status() == replies.ours().status()) {
      content.compareKeys();
      CatalogCases.compareStored(peers, current);
    }
  }
}
