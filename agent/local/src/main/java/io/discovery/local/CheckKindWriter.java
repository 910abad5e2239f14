package io.discovery.local;

import com.fasterxml.jackson.core.JsonGenerator;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.os.HostPort;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Writes the keys of a check that depend on its kind. Pure. */
final class CheckKindWriter {
  private CheckKindWriter() {}

  static void write(JsonGenerator json, CheckKind kind) throws IOException {
    switch (kind) {
      case CheckKind.Alias alias -> {
        json.writeStringField("alias_service", alias.service());
        json.writeStringField("alias_node", alias.node());
      }
      case CheckKind.Docker docker -> {
        json.writeStringField("docker_container_id", docker.container());
        DefinitionWriter.strings(json, "args", docker.command().reveal());
      }
      case CheckKind.Grpc grpc -> {
        String service = grpc.service().isEmpty() ? "" : "/" + grpc.service();
        json.writeStringField("grpc", new HostPort(grpc.host(), grpc.port()).toString() + service);
        json.writeBooleanField("grpc_use_tls", grpc.useTls());
        tls(json, grpc.tls());
      }
      case CheckKind.H2Ping ping -> {
        json.writeStringField("h2ping", new HostPort(ping.host(), ping.port()).toString());
        json.writeBooleanField("h2ping_use_tls", ping.useTls());
        tls(json, ping.tls());
      }
      case CheckKind.Http http -> http(json, http);
      case CheckKind.OsService service -> json.writeStringField("os_service", service.unit());
      case CheckKind.Puppet puppet -> {
        json.writeObjectFieldStart("puppet");
        json.writeStringField("max_age", DefinitionWriter.seconds(puppet.maxAge()));
        json.writeStringField("state_dir", puppet.stateDirectory());
        json.writeEndObject();
      }
      case CheckKind.Resolver resolver -> {
        json.writeObjectFieldStart("resolver");
        json.writeStringField("domain", resolver.domain());
        json.writeStringField("file", resolver.file());
        json.writeStringField("sha256", resolver.sha256());
        json.writeStringField("unit", resolver.unit());
        json.writeEndObject();
      }
      case CheckKind.Refused refused ->
          throw new IllegalArgumentException("cannot be written in a definition: " + refused);
      case CheckKind.Script script ->
          DefinitionWriter.strings(json, "args", script.command().reveal());
      case CheckKind.Tcp tcp -> {
        json.writeStringField("tcp", new HostPort(tcp.host(), tcp.port()).toString());
        json.writeBooleanField("tcp_use_tls", tcp.useTls());
        tls(json, tcp.tls());
      }
      case CheckKind.Ttl ttl -> json.writeStringField("ttl", DefinitionWriter.seconds(ttl.ttl()));
      case CheckKind.Udp udp -> {
        json.writeStringField("udp", new HostPort(udp.host(), udp.port()).toString());
        json.writeStringField("udp_send", udp.send().reveal());
      }
    }
  }

  private static void http(JsonGenerator json, CheckKind.Http http) throws IOException {
    json.writeStringField("http", http.url().written().reveal());
    json.writeStringField("method", http.method());
    json.writeObjectFieldStart("header");
    for (Map.Entry<String, List<String>> header : http.header().reveal().entrySet()) {
      DefinitionWriter.strings(json, header.getKey(), header.getValue());
    }
    json.writeEndObject();
    json.writeStringField("body", http.body().reveal());
    json.writeBooleanField("disable_redirects", !http.followRedirects());
    json.writeArrayFieldStart("expect_status");
    for (int status : http.expectStatus()) {
      json.writeNumber(status);
    }
    json.writeEndArray();
    json.writeStringField("expect_body", http.expectBody());
    tls(json, http.tls());
  }

  private static void tls(JsonGenerator json, CheckKind.Tls tls) throws IOException {
    json.writeBooleanField("tls_skip_verify", tls.skipVerify());
    json.writeStringField("tls_server_name", tls.serverName());
    json.writeStringField("tls_expiry_warning", DefinitionWriter.seconds(tls.warnBefore()));
  }
}
