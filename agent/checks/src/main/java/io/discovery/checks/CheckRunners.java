package io.discovery.checks;

import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.os.Resolver;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs checks of every kind. The constructor is cheap: clients, threads and native calls are
 * created for the first check that needs them. All methods may be called from any thread and return
 * at once.
 */
public final class CheckRunners {
  /**
   * Marks the requests of HTTP checks, to which an agent gives the permissions of an unknown host.
   */
  public static final String CHECK_HEADER = "X-Discovery-Check";

  private final Vertx vertx;
  private final ProcessRunner processes = new ProcessRunner();
  private final Resolver resolver = new Resolver("check-names");
  private final ScriptRunner scripts = new ScriptRunner(processes);
  private final TcpRunner tcp;
  private final HttpSender requests;
  private final HttpRunner http;
  private final PuppetRunner puppet;
  private final Http2Dialer http2;
  private final GrpcRunner grpc;
  private final H2PingRunner h2ping;
  private final UdpRunner udp;
  private final DockerRunner docker;
  private final OsServiceRunner services = new OsServiceRunner(processes);
  private final String domain;
  private final String address;

  /**
   * @param puppetState directory of Puppet's files for checks that do not set one
   * @param domain of the agent's DNS names, without the last dot
   * @param address IP address of the agent's node
   */
  public CheckRunners(Vertx vertx, Path puppetState, String domain, String address) {
    this.vertx = vertx;
    this.domain = domain;
    this.address = address;
    Dialer dialer = new Dialer(resolver::resolve);
    this.tcp = new TcpRunner(vertx, dialer);
    this.requests = new HttpSender(vertx, dialer);
    this.http = new HttpRunner(requests);
    this.puppet = new PuppetRunner(puppetState);
    this.http2 = new Http2Dialer(vertx, dialer);
    this.grpc = new GrpcRunner(http2);
    this.h2ping = new H2PingRunner(http2);
    this.udp = new UdpRunner(vertx, resolver);
    this.docker = new DockerRunner(vertx);
  }

  /**
   * Runs a check once.
   *
   * @param check of a kind that has something to run
   * @param done receives the result once, on an unspecified thread; not called after {@link
   *     CheckRun#cancel}, nor after {@link #stop}
   */
  public CheckRun run(CheckDefinition check, Consumer<CheckResult> done) {
    AtomicBoolean over = new AtomicBoolean();
    Consumer<CheckResult> once =
        result -> {
          if (over.compareAndSet(false, true)) {
            done.accept(result);
          }
        };
    int maxOutput = check.handling().outputMaxSize();
    CheckRun inner =
        switch (check.kind()) {
          case CheckKind.Script script -> scripts.run(check, script, once);
          case CheckKind.Tcp kind -> probe(check.timeout(), once, probe -> tcp.run(kind, probe));
          case CheckKind.Http kind -> probe(check.timeout(), once, probe -> http.run(kind, probe));
          case CheckKind.Puppet kind ->
              probe(check.timeout(), once, probe -> puppet.run(kind, probe));
          case CheckKind.Grpc kind -> probe(check.timeout(), once, probe -> grpc.run(kind, probe));
          case CheckKind.H2Ping kind ->
              probe(check.timeout(), once, probe -> h2ping.run(kind, probe));
          case CheckKind.Udp kind -> probe(check.timeout(), once, probe -> udp.run(kind, probe));
          case CheckKind.Docker kind ->
              probe(check.timeout(), once, probe -> docker.run(kind, maxOutput, probe));
          case CheckKind.OsService kind -> services.run(check, kind, once);
          case CheckKind.Resolver kind ->
              new ResolverRunner(processes, kind, check.timeout(), domain, address, once).start();
          case CheckKind.Ttl _, CheckKind.Alias _, CheckKind.Refused _ ->
              throw new IllegalArgumentException("this check has nothing to run: " + check.id());
        };
    return () -> {
      over.set(true);
      inner.cancel();
    };
  }

  /**
   * Runs a program that is not a check, such as the handler of a watch. Its exit code is taken as a
   * status, as for a script check.
   *
   * @param done as in {@link #run}
   */
  public CheckRun program(List<String> args, Duration timeout, Consumer<CheckResult> done) {
    return processes.run(args, timeout, ending -> done.accept(ScriptRunner.evaluate(ending)));
  }

  /**
   * Sends a request that is not a check, such as that of a watch handler.
   *
   * @param timeout for the whole request, whatever the server does
   * @param done as in {@link #run}
   */
  public CheckRun request(HttpRequest request, Duration timeout, Consumer<HttpResult> done) {
    // The probe only keeps the time, and decides which result is the first.
    AtomicReference<HttpResult> last = new AtomicReference<>();
    Function<HttpResult, CheckResult> keep =
        result -> {
          last.set(result);
          return CheckResult.critical("");
        };
    return probe(
        timeout,
        _ -> done.accept(Objects.requireNonNull(last.get())),
        probe -> requests.send(request, probe, keep));
  }

  private CheckRun probe(Duration timeout, Consumer<CheckResult> done, Consumer<NetworkProbe> run) {
    Context context = vertx.getOrCreateContext();
    CompletableFuture<NetworkProbe> started = new CompletableFuture<>();
    context.runOnContext(
        _ -> {
          NetworkProbe probe = new NetworkProbe(vertx, context, timeout, done);
          started.complete(probe);
          run.accept(probe);
        });
    return () -> {
      var _ = started.thenAccept(NetworkProbe::cancel);
    };
  }

  /**
   * Kills the programs that still run, each with its whole session, and cancels all other runs.
   * Completes when the programs have ended, after one second at the latest.
   */
  public CompletableFuture<@Nullable Void> stop() {
    tcp.close();
    requests.close();
    puppet.close();
    http2.close();
    docker.close();
    resolver.close();
    return processes.stop();
  }
}
