package io.discovery.local;

import io.discovery.localstate.definition.CheckKind;
import io.discovery.os.HostPort;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JsonGenerator;

/** Writes the keys of a check that depend on its kind. Pure. */
final class CheckKindWriter {
  private CheckKindWriter() {}

  static void write(JsonGenerator json, CheckKind kind) {
    switch (kind) {
      case CheckKind.Alias alias -> {
        json.writeStringProperty("alias_service", alias.service());
        json.writeStringProperty("alias_node", alias.node());
      }
      case CheckKind.Docker docker -> {
        json.writeStringProperty("docker_container_id", docker.container());
        DefinitionWriter.strings(json, "args", docker.command().reveal());
      }
      case CheckKind.Grpc grpc -> {
        String service = grpc.service().isEmpty() ? "" : "/" + grpc.service();
        json.writeStringProperty(
            "grpc", new HostPort(grpc.host(), grpc.port()).toString() + service);
        json.writeBooleanProperty("grpc_use_tls", grpc.useTls());
        tls(json, grpc.tls());
      }
      case CheckKind.H2Ping ping -> {
        json.writeStringProperty("h2ping", new HostPort(ping.host(), ping.port()).toString());
        json.writeBooleanProperty("h2ping_use_tls", ping.useTls());
        tls(json, ping.tls());
      }
      case CheckKind.Http http -> http(json, http);
      case CheckKind.OsService service -> json.writeStringProperty("os_service", service.unit());
      case CheckKind.Puppet puppet -> {
        json.writeObjectPropertyStart("puppet");
        json.writeStringProperty("max_age", DefinitionWriter.seconds(puppet.maxAge()));
        json.writeStringProperty("state_dir", puppet.stateDirectory());
        json.writeEndObject();
      }
      case CheckKind.Resolver resolver -> {
        json.writeObjectPropertyStart("resolver");
        json.writeStringProperty("domain", resolver.domain());
        json.writeStringProperty("file", resolver.file());
        json.writeStringProperty("sha256", resolver.sha256());
        json.writeStringProperty("unit", resolver.unit());
        json.writeEndObject();
      }
      case CheckKind.Refused refused ->
          throw new IllegalArgumentException("cannot be written in a definition: " + refused);
      case CheckKind.Script script ->
          DefinitionWriter.strings(json, "args", script.command().reveal());
      case CheckKind.Tcp tcp -> {
        json.writeStringProperty("tcp", new HostPort(tcp.host(), tcp.port()).toString());
        json.writeBooleanProperty("tcp_use_tls", tcp.useTls());
        tls(json, tcp.tls());
      }
      case CheckKind.Ttl ttl ->
          json.writeStringProperty("ttl", DefinitionWriter.seconds(ttl.ttl()));
      case CheckKind.Udp udp -> {
        json.writeStringProperty("udp", new HostPort(udp.host(), udp.port()).toString());
        json.writeStringProperty("udp_send", udp.send().reveal());
      }
    }
  }

  private static void http(JsonGenerator json, CheckKind.Http http) {
    json.writeStringProperty("http", http.url().written().reveal());
    json.writeStringProperty("method", http.method());
    json.writeObjectPropertyStart("header");
    for (Map.Entry<String, List<String>> header : http.header().reveal().entrySet()) {
      DefinitionWriter.strings(json, header.getKey(), header.getValue());
    }
    json.writeEndObject();
    json.writeStringProperty("body", http.body().reveal());
    json.writeBooleanProperty("disable_redirects", !http.followRedirects());
    json.writeArrayPropertyStart("expect_status");
    for (int status : http.expectStatus()) {
      json.writeNumber(status);
    }
    json.writeEndArray();
    json.writeStringProperty("expect_body", http.expectBody());
    tls(json, http.tls());
  }

  private static void tls(JsonGenerator json, CheckKind.Tls tls) {
    json.writeBooleanProperty("tls_skip_verify", tls.skipVerify());
    json.writeStringProperty("tls_server_name", tls.serverName());
    json.writeStringProperty("tls_expiry_warning", DefinitionWriter.seconds(tls.warnBefore()));
  }
}
