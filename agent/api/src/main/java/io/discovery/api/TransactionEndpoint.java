package io.discovery.api;

import io.discovery.acl.Visibility;
import io.discovery.catalog.Command;
import io.discovery.catalog.Operation;
import io.discovery.catalog.Operation.Fault;
import io.discovery.catalog.Operation.Found;
import java.io.IOException;
import java.util.List;

/**
 * {@code /v1/txn}: several operations that take effect together or not at all. A transaction that
 * only reads goes through the log as well, so its result is as current as the newest write.
 */
final class TransactionEndpoint {
  private static final int CONFLICT = 409;

  private final CatalogWrites catalog;
  private final String datacenter;

  TransactionEndpoint(CatalogWrites catalog, String datacenter) {
    this.catalog = catalog;
    this.datacenter = datacenter;
  }

  void run(HttpExchange exchange) {
    exchange.body(
        HttpLimits.KV_BODY,
        body -> {
          List<Operation> operations = TransactionBody.read(body);
          boolean reads = operations.stream().allMatch(each -> each.change() == null);
          exchange.setAudited(false);
          List<Fault> denied = catalog.denied(exchange, operations);
          if (!denied.isEmpty()) {
            answer(exchange, reads, new Command.Result.Conflict(denied));
          } else if (operations.isEmpty()) {
            answer(exchange, reads, new Command.Result.Done());
          } else {
            exchange.after(
                catalog.submit(exchange, new Command.Transaction(operations)),
                applied -> answer(exchange, reads, applied.result()));
          }
        });
  }

  private void answer(HttpExchange exchange, boolean reads, Command.Result result)
      throws IOException {
    JsonText out = exchange.json().object();
    int status = 200;
    switch (result) {
      case Command.Result.Done done -> {
        out.name("Results").list();
        for (Found each : done.found()) {
          if (exchange.shows(Visibility.ofResult(each))) {
            found(exchange, out, each);
          }
        }
        out.endList().name("Errors").none();
      }
      case Command.Result.Conflict conflict -> {
        status = CONFLICT;
        out.name("Results").none().name("Errors").list();
        for (Fault each : conflict.faults()) {
          out.object().number("OpIndex", each.operation()).text("What", each.why()).end();
        }
        out.endList();
      }
      case Command.Result.Refused refused -> throw HttpProblem.bad(refused.why());
    }
    if (reads) {
      // Clients of Consul decode these members; the headers of other reads have the real values.
      out.number("Index", 0).number("LastContact", 0);
      out.flag("KnownLeader", true).text("ConsistencyLevel", "");
    }
    exchange.answer(new ResponseContent(status, ResponseContent.Kind.JSON, out.end().finish()));
  }

  private void found(HttpExchange exchange, JsonText out, Found found) throws IOException {
    out.object();
    switch (found) {
      case Found.Key key -> KvEndpoints.entry(out.name("KV"), key.entry());
      case Found.OfNode node -> CatalogShapes.node(out.name("Node"), datacenter, node.entry());
      case Found.OfService service -> CatalogShapes.service(out.name("Service"), service.entry());
      case Found.OfCheck check ->
          CatalogShapes.check(
              out.name("Check"),
              check.node(),
              check.entry(),
              ExternalDefinition.showsSecrets(exchange, check.node()));
    }
    out.end();
  }
}
