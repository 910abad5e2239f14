package io.discovery.localstate.definition;

import java.time.Duration;
import java.util.List;

/**
 * A 64-bit digest of a check's definition (FNV-1a over length-prefixed fields). It shows whether a
 * check in the catalog was created from the same definition. It protects against mistakes, not
 * against attacks. The order of the fields must never change, because digests are compared across
 * restarts and upgrades.
 */
final class CheckDigest {
  private static final long OFFSET_BASIS = 0xcbf29ce484222325L;
  private static final long PRIME = 0x100000001b3L;

  private long state = OFFSET_BASIS;

  /**
   * Digest of all fields that affect the result, that is, all but name, notes and initial status.
   */
  static long of(CheckDefinition check) {
    CheckDigest digest = new CheckDigest();
    digest.add(check.id()).add(check.serviceId()).add(check.interval()).add(check.timeout());
    digest.add(check.kind().type());
    switch (check.kind()) {
      case CheckKind.Script script -> digest.add(script.command().reveal());
      case CheckKind.Http http -> digest.addHttp(http);
      case CheckKind.Tcp tcp -> {
        digest.add(tcp.host()).add(tcp.port());
        digest.addNonDefault(tcp.useTls(), "tls").addNonDefault(tcp.tls());
      }
      case CheckKind.Ttl ttl -> digest.add(ttl.ttl());
      case CheckKind.Puppet puppet -> digest.add(puppet.maxAge()).add(puppet.stateDirectory());
      case CheckKind.Alias alias -> digest.add(alias.node()).add(alias.service());
      case CheckKind.Refused refused -> digest.add(refused.problem().toString());
      case CheckKind.Docker docker -> digest.add(docker.container()).add(docker.command().reveal());
      case CheckKind.Grpc grpc -> {
        digest.add(grpc.host()).add(grpc.port()).add(grpc.service());
        digest.addNonDefault(grpc.useTls(), "tls").addNonDefault(grpc.tls());
      }
      case CheckKind.H2Ping ping -> {
        digest.add(ping.host()).add(ping.port());
        digest.addNonDefault(ping.useTls(), "tls").addNonDefault(ping.tls());
      }
      case CheckKind.OsService service -> digest.add(service.unit());
      case CheckKind.Resolver resolver ->
          digest
              .add(resolver.domain())
              .add(resolver.file())
              .add(resolver.sha256())
              .add(resolver.unit());
      case CheckKind.Udp udp -> digest.add(udp.host()).add(udp.port()).add(udp.send().reveal());
    }
    return digest.state == 0 ? 1 : digest.state;
  }

  private void addHttp(CheckKind.Http http) {
    add(http.url().written().reveal()).add(http.method()).add(http.body().reveal());
    add(http.tls().skipVerify() ? 1 : 0).add(http.header().reveal().size());
    http.header().reveal().forEach((name, values) -> add(name).add(values));
    addNonDefault(!http.followRedirects(), "redirects");
    for (int status : http.expectStatus()) {
      addNonDefault(true, "status").add(status);
    }
    addNonDefault("body", http.expectBody());
    CheckKind.Tls tls = http.tls();
    addNonDefault(new CheckKind.Tls(false, tls.serverName(), tls.warnBefore()));
  }

  /**
   * Fields that later versions added are included only if they are set, so older digests stay
   * valid.
   */
  private CheckDigest addNonDefault(boolean unusual, String what) {
    return unusual ? add(what) : this;
  }

  private void addNonDefault(String what, String text) {
    if (!text.isEmpty()) {
      add(what).add(text);
    }
  }

  private void addNonDefault(CheckKind.Tls tls) {
    addNonDefault(tls.skipVerify(), "any");
    addNonDefault("name", tls.serverName());
    if (!tls.warnBefore().isZero()) {
      add("warn").add(tls.warnBefore());
    }
  }

  private CheckDigest add(String text) {
    add(text.length());
    for (int i = 0; i < text.length(); i++) {
      octet(text.charAt(i) >>> 8);
      octet(text.charAt(i));
    }
    return this;
  }

  private CheckDigest add(List<String> texts) {
    add(texts.size());
    texts.forEach(this::add);
    return this;
  }

  private CheckDigest add(Duration duration) {
    return add(duration.toNanos());
  }

  private CheckDigest add(long number) {
    for (int shift = 56; shift >= 0; shift -= 8) {
      octet((int) (number >>> shift));
    }
    return this;
  }

  private void octet(int value) {
    state = (state ^ (value & 0xff)) * PRIME;
  }
}
