package io.discovery.checks;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.checks.process.ProcessResult;
import io.discovery.checks.process.ProcessRunner;
import io.discovery.document.Durations;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.runtime.Threads;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * One run of a check of the machine's resolver: the agent looks up its own name as any program
 * would.
 *
 * <p>The name is that of its address below {@code addr}. The agent answers it without servers and
 * without permissions, so only the resolver can make the check fail. The look-up is left to {@code
 * getent}, because the runtime caches names and cannot cancel a look-up.
 */
final class ResolverRunner implements CheckRun {
  private static final Path RESOLV_CONF = Path.of("/etc/resolv.conf");

  /** The exit code of {@code getent} for an unknown name. */
  private static final int NOT_FOUND = 2;

  private final ProcessRunner processes;
  private final CheckKind.Resolver kind;
  private final Duration timeout;
  private final InetAddress address;
  private final String name;
  private final Consumer<CheckResult> done;
  private final CompletableFuture<Boolean> cancelled = new CompletableFuture<>();

  ResolverRunner(
      ProcessRunner processes,
      CheckKind.Resolver kind,
      Duration timeout,
      String domain,
      String address,
      Consumer<CheckResult> done) {
    this.processes = processes;
    this.kind = kind;
    this.timeout = timeout;
    this.address = InetAddress.ofLiteral(address);
    this.done = done;
    String zone = kind.domain().isEmpty() ? domain : kind.domain().replaceFirst("\\.$", "");
    name = HexFormat.of().formatHex(this.address.getAddress()) + ".addr." + zone;
  }

  CheckRun start() {
    run(List.of("getent", "hosts", name + "."), this::lookedUp);
    return this;
  }

  private void run(List<String> command, Consumer<ProcessResult> then) {
    var _ = cancelled.thenRun(processes.run(command, timeout, then));
  }

  private void lookedUp(ProcessResult ending) {
    switch (ending) {
      case ProcessResult.Exited exited when exited.code() == 0 -> found(exited.output().strip());
      case ProcessResult.Exited exited when exited.code() == NOT_FOUND ->
          failed(name + " does not resolve");
      case ProcessResult.TimedOut late ->
          failed(name + " does not resolve within " + Durations.format(late.after()));
      case ProcessResult.Exited exited -> untested(exited.output().strip());
      case ProcessResult.NotStarted not -> untested(not.why());
    }
  }

  private void found(String output) {
    String first = output.split("\\s", 2)[0];
    if (ResolverDiagnosis.parse(first).filter(address::equals).isPresent()) {
      withFiles(diagnosis -> diagnosis.resolved(name));
    } else {
      failed(name + " resolves to a wrong address");
    }
  }

  private void untested(String why) {
    done.accept(new CheckResult(CheckStatus.WARNING, "The resolver cannot be tested: " + why));
  }

  private void failed(String symptom) {
    if (kind.unit().isEmpty()) {
      withFiles(diagnosis -> diagnosis.failed(symptom, /* stopped= */ false));
      return;
    }
    run(
        List.of("systemctl", "show", "--value", "--property=ActiveState", "--", kind.unit()),
        ending -> {
          boolean stopped =
              ending instanceof ProcessResult.Exited exited
                  && List.of("inactive", "failed").contains(exited.output().strip());
          withFiles(diagnosis -> diagnosis.failed(symptom, stopped));
        });
  }

  /** Files may block, and the thread that reports the end of programs must not. */
  private void withFiles(Function<ResolverDiagnosis, CheckResult> verdict) {
    Threads.forFiles("check-resolver")
        .execute(() -> done.accept(verdict.apply(new ResolverDiagnosis(kind, RESOLV_CONF))));
  }

  @Override
  public void cancel() {
    cancelled.complete(true);
  }
}
