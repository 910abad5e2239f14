package io.discovery.checks;

import io.discovery.checks.process.ProcessRunner;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.os.OutgoingProxy;
import io.discovery.os.Resolver;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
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
  private final Dialer dialer;
  private final PuppetRunner puppet;
  private final UdpRunner udp;
  private final DockerRunner docker;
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
    this.dialer = new Dialer(vertx, resolver::resolve);
    this.puppet = new PuppetRunner(puppetState);
    this.udp = new UdpRunner(vertx, resolver);
    this.docker = new DockerRunner(dialer, System.getenv("DOCKER_HOST"));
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
    Duration timeout = check.timeout();
    CheckRun inner =
        switch (check.kind()) {
          case CheckKind.Script script -> ScriptRunner.run(processes, check, script, once);
          case CheckKind.Tcp kind ->
              probe(timeout, once, probe -> TcpRunner.run(dialer, kind, probe));
          case CheckKind.Http kind ->
              request(
                  HttpCheck.request(kind),
                  OutgoingProxy.NONE,
                  timeout,
                  result -> once.accept(HttpCheck.evaluate(kind, result)));
          case CheckKind.Puppet kind -> probe(timeout, once, probe -> puppet.run(kind, probe));
          case CheckKind.Grpc kind ->
              probe(timeout, once, probe -> GrpcRunner.run(dialer, kind, probe));
          case CheckKind.H2Ping kind ->
              probe(timeout, once, probe -> H2PingRunner.run(dialer, kind, probe));
          case CheckKind.Udp kind -> probe(timeout, once, probe -> udp.run(kind, probe));
          case CheckKind.Docker kind ->
              probe(timeout, once, probe -> docker.run(kind, maxOutput, probe));
          case CheckKind.OsService kind -> OsServiceRunner.run(processes, check, kind, once);
          case CheckKind.Resolver kind ->
              new ResolverRunner(processes, kind, timeout, domain, address, once).start();
          case CheckKind.Ttl _, CheckKind.Alias _, CheckKind.Refused _ ->
              throw new IllegalArgumentException(
                  "internal error: the agent tried to run a check that has nothing to run: "
                      + check.id());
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
    Runnable kill =
        processes.run(args, timeout, ending -> done.accept(ScriptRunner.evaluate(ending)));
    return kill::run;
  }

  /** The only runner of programs in this process. */
  public ProcessRunner processes() {
    return processes;
  }

  /**
   * Sends a request, such as that of a watch handler.
   *
   * @param timeout for the whole request, whatever the server does
   * @param done as in {@link #run}
   */
  public CheckRun request(
      HttpRequest request, OutgoingProxy proxy, Duration timeout, Consumer<HttpResult> done) {
    return probe(timeout, done, probe -> new HttpSender(dialer, request, proxy, probe).send());
  }

  private <R> CheckRun probe(Duration timeout, Consumer<R> done, Consumer<NetworkProbe<R>> run) {
    NetworkProbe<R> probe = new NetworkProbe<>(vertx.getOrCreateContext(), timeout, done);
    probe.context().runOnContext(_ -> run.accept(probe));
    return probe;
  }

  /**
   * Kills the programs that still run, each with its whole session, and cancels all other runs.
   * Completes when the programs have ended, after one second at the latest.
   */
  public CompletableFuture<@Nullable Void> stop() {
    dialer.close();
    puppet.close();

    resolver.close();
    return processes.stop();
  }
}
