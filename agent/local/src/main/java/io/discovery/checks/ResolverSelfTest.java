package io.discovery.checks;

import io.discovery.checks.process.ProcessRunner;
import io.discovery.localstate.definition.CheckKind;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** The check of the machine's resolver, for a command that runs outside of the agent. */
public final class ResolverSelfTest {
  private ResolverSelfTest() {}

  /**
   * Runs it once.
   *
   * @param domain of the agent's DNS names
   * @param address IP address of the agent's node
   */
  public static CompletableFuture<CheckResult> run(
      ProcessRunner processes, String domain, String address, Duration timeout) {
    CompletableFuture<CheckResult> result = new CompletableFuture<>();
    CheckKind.Resolver kind = new CheckKind.Resolver(domain, "", "", "");
    var _ = new ResolverRunner(processes, kind, timeout, domain, address, result::complete).start();
    return result;
  }
}
