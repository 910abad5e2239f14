package io.discovery.doctor;

import io.discovery.catalog.refusal.ReleasedTexts;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.checks.CheckResult;
import io.discovery.checks.ResolverSelfTest;
import io.discovery.command.Response;
import io.discovery.localstate.definition.CheckKind;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import tools.jackson.core.type.TypeReference;

/** Whether programs of this host resolve the agent's names. */
final class ResolverProbe {
  private static final int OK = 200;
  private static final String FORWARD =
      "forward DNS queries for the agent's domain to the agent, for instance with the Puppet class"
          + " discovery::forwarder";

  /** The members of {@code /v1/agent/checks} that are needed here. */
  record Check(String type, String status, String output) {}

  private ResolverProbe() {}

  /** A declared self-test knows the resolver's files, and shows that the forwarding is wanted. */
  static List<Finding> examine(Machine machine, LocalInstallation agent) throws NotExamined {
    Response checks = agent.running().send("GET", "/v1/agent/checks");
    Node node = agent.node();
    if (node.dnsPort() < 0) {
      return List.of(Finding.unused("the agent's DNS is turned off"));
    }
    if (checks.status() == OK) {
      List<Finding> declared =
          checks.as(new TypeReference<Map<String, Check>>() {}).values().stream()
              .filter(
                  each -> each.type().equals(CheckKind.Resolver.TYPE) && !each.output().isEmpty())
              .map(ResolverProbe::finding)
              .toList();
      if (!declared.isEmpty()) {
        return declared;
      }
    }
    List<CompletableFuture<CheckResult>> lookups =
        node.domains().stream()
            .map(domain ->
                ResolverSelfTest.run(
                    machine.processes(), domain, node.address(), machine.timeout()))
            .toList();
    for (CompletableFuture<CheckResult> lookup : lookups) {
      if (lookup.join().status() == CheckStatus.PASSING) {
        return List.of(Finding.ok(lookup.join().output()));
      }
    }
    CheckResult first = lookups.getFirst().join();
    return List.of(
        first.status() == CheckStatus.WARNING
            ? Finding.unknown(first.output(), "install getent")
            : undeclared(first.output()));
  }

  /** Without a declared self-test, the host may not need the names. */
  static Finding undeclared(String failure) {
    // The class configures the resolver, but does not change resolv.conf.
    return Finding.warning(
        ReleasedTexts.causeOf(failure),
        "if programs on this machine must resolve service names, include discovery::forwarder in"
            + " Puppet, and list this machine's local resolver first in /etc/resolv.conf");
  }

  private static Finding finding(Check check) {
    return switch (check.status()) {
      case "passing" -> Finding.ok(check.output());
      case "warning" -> Finding.ofAnswer(Finding.Status.WARNING, check.output(), FORWARD);
      default -> Finding.ofAnswer(Finding.Status.PROBLEM, check.output(), FORWARD);
    };
  }
}
