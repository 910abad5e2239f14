package io.discovery.simulator.site;

import io.discovery.agent.Agent;
import io.discovery.agent.members.Reconciler;
import io.discovery.api.HttpApi;
import io.discovery.backend.forwarding.ForwardedRequest;
import io.discovery.backend.forwarding.ResponsePart;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.command.Response;
import io.discovery.config.AgentOptions;
import io.discovery.history.promises.Facts;
import io.discovery.server.replica.ReplicatedCatalog;
import io.discovery.world.Violation;
import java.io.ByteArrayOutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** The real agent in a process, as its unit starts and stops it. */
final class AgentProcess {
  private static final long RESTART_NANOS = 5 * Site.SECOND;

  final HostProcess process;
  boolean serves;

  /** Whether it was told to stop. */
  boolean leaves;

  private final List<CompletableFuture<Response>> requests = new ArrayList<>();
  private boolean stopping;

  AgentProcess(Site site, Host host) {
    process = new HostProcess(site, host);
    process.log(() -> "starts");
    var _ = process.ended.thenRun(this::ended);
    process.step(this::run);
  }

  private void ended() {
    process.host.agent = null;
    List.copyOf(requests).forEach(each -> each.complete(Host.NO_ANSWER));
  }

  private void run() {
    AgentOptions options = new AgentOptions();
    options.configFiles.add(process.host.directory.resolve(Host.CONFIG));
    StringWriter why = new StringWriter();
    int status = Agent.run(options, new PrintWriter(why));
    if (status != 0) {
      if (process.host.isSound() && !process.site.facts.holds(Facts.Condition.DISTURBED)) {
        throw new Violation(process.host + " cannot go on: " + why);
      }
      process.site.world.after(RESTART_NANOS, process.host::startAgent);
    }
    exit();
  }

  private void exit() {
    if (!stopping) {
      stopping = true;
      serves = false;
      process.shutdownHook.run();
      process.end();
    }
  }

  /** Called when the agent opens its ports for clients. */
  void listening() {
    process.after(
        Site.MILLI,
        () -> {
          serves = !stopping;
          process.host.hasLeft = false;
          process.site.observer.recordFacts();
          process.host.repairedAt = process.site.world.now();
          new DnsClient(process).start();
          if (process.host.server) {
            if (catalog().hasCaughtUp()) {
              process.site.truth.committed(catalog().published().snapshot());
            }
            var _ =
                catalog()
                    .caughtUp()
                    .thenRun(() -> Site.SERVICES.forEach(each -> watch(new Topic.OfService(each))));
          }
        });
  }

  private void watch(Topic topic) {
    Snapshot state = catalog().published().snapshot();
    process.site.truth.committed(state);
    var _ = catalog().watch(topic, state.indexOf(topic), () -> watch(topic));
  }

  /** A signal without a handler ends the JVM in order. */
  void signal(String name) {
    process.log(() -> "gets SIG" + name);
    leaves |= !name.equals("HUP");
    process.site.observer.recordFacts();
    process.step(process.signals.getOrDefault(name, this::exit));
  }

  CompletableFuture<Response> request(String method, String target, byte[] body) {
    CompletableFuture<Response> answer = new CompletableFuture<>();
    ForwardedRequest request =
        new ForwardedRequest(method, target, List.of(), body, process.host.name);
    process.after(
        Site.MILLI / 10,
        () -> {
          var _ =
              Objects.requireNonNull(process.part(HttpApi.class))
                  .ask(request)
                  .thenAccept(
                      got -> read(got.status(), got.body(), new ByteArrayOutputStream(), answer));
        });
    requests.removeIf(CompletableFuture::isDone);
    requests.add(answer);
    return answer;
  }

  private static void read(
      int status,
      ResponsePart part,
      ByteArrayOutputStream all,
      CompletableFuture<Response> answer) {
    all.writeBytes(part.content());
    if (part.continuation() == null) {
      answer.complete(new Response(status, all.toByteArray(), 0, false, null));
    } else {
      var _ = part.continuation().next().thenAccept(next -> read(status, next, all, answer));
    }
  }

  /** That of a server. */
  ReplicatedCatalog catalog() {
    return Objects.requireNonNull(process.part(ReplicatedCatalog.class));
  }

  /** Whether the operator is told that the health of a machine may be outdated. */
  boolean doubts(Host host) {
    return Objects.requireNonNull(process.part(Reconciler.class)).doubts().containsKey(host.name);
  }
}
