package io.discovery.localstate.parser;

import io.discovery.document.Fields;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.localstate.definition.DefinitionPermissions;
import java.util.List;

/** The keys of a check that uses the gRPC health checking protocol. */
final class GrpcKeys {
  private static final DefinitionKey GRPC =
      DefinitionKey.text(
              "grpc",
              ValueForm.Shape.of(
                  Target.PATTERN + "(/[^\\s]*)?",
                  "is not host:port or host:port/service",
                  "write localhost:50051 or localhost:50051/my.Service"))
          .doc("`host:port`, or `host:port/service` to check a single gRPC service.");

  private static final DefinitionKey USE_TLS =
      DefinitionKey.bool("grpc_use_tls").doc("Whether the connection uses TLS.");

  static final CheckKindSchema KIND =
      new CheckKindSchema("grpc", List.of(GRPC), TlsKeys.with(USE_TLS), true, GrpcKeys::read);

  private GrpcKeys() {}

  private static CheckKind read(Fields fields, DefinitionPermissions trust) {
    String text = GRPC.text(fields);
    int slash = text.indexOf('/');
    Target target = Target.of(slash < 0 ? text : text.substring(0, slash));
    String service = slash < 0 ? "" : text.substring(slash + 1);
    return new CheckKind.Grpc(
        target.host(), target.port(), service, USE_TLS.bool(fields), TlsKeys.read(fields));
  }
}
