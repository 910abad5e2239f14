package io.discovery.localstate.explanation;

import io.discovery.document.shell.ShellWords;
import io.discovery.localstate.explanation.ExplanationStep.Link;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Replaces explanations that are based on the catalog by those of the agents on the instances'
 * nodes. No side effects.
 */
public final class RemoteAgentReports {
  /**
   * Maximum number of agents that are asked for one explanation. With more failed instances, their
   * number matters more than the line in each definition file.
   */
  public static final int MAX_AGENTS = 16;

  /** The result of asking an agent. */
  public sealed interface Report {
    /** The agent explained the instances on its node. */
    record Explained(List<InstanceExplanation> chains) implements Report {
      public Explained {
        chains = List.copyOf(chains);
      }
    }

    /**
     * The agent gave no explanation.
     *
     * @param why the reason, as a sentence without a full stop
     */
    record Unavailable(String why) implements Report {}
  }

  private RemoteAgentReports() {}

  /**
   * Nodes whose agents may be able to explain why an instance is not answered; at most {@link
   * #MAX_AGENTS}.
   */
  public static SortedSet<String> wanted(Explanation known) {
    SortedSet<String> nodes = new TreeSet<>();
    for (InstanceExplanation chain : known.chains()) {
      if (nodes.size() < MAX_AGENTS && needsOwnAgent(chain)) {
        nodes.add(chain.node());
      }
    }
    return nodes;
  }

  /**
   * Whether the node's own agent should explain the instance: not if the node has failed, nor if
   * nothing on that node stops the instance.
   */
  private static boolean needsOwnAgent(InstanceExplanation chain) {
    return !chain.whole()
        && chain.datacenter().isEmpty()
        && chain.steps().stream().anyMatch(step -> step.stops() && !step.link().isOfAnswer())
        && !MirrorSteps.isIn(chain)
        && !ExternalSteps.isIn(chain)
        && chain.steps().stream()
            .noneMatch(step ->
                step.link() == Link.NODE && step.finding() == ExplanationStep.Finding.STOPS);
  }

  /**
   * Merges the explanations of the agents into {@code known}.
   *
   * @param accounts the results by node, for the agents that were asked
   */
  public static Explanation with(Explanation known, Map<String, Report> accounts) {
    List<InstanceExplanation> chains = new ArrayList<>();
    Set<String> explained = new HashSet<>();
    accounts.forEach((node, account) -> {
      if (account instanceof Report.Explained it && !it.chains().isEmpty()) {
        it.chains().forEach(each -> chains.add(merged(known, each)));
        explained.add(node);
      }
    });
    for (InstanceExplanation chain : known.chains()) {
      if (!chain.datacenter().isEmpty() || !explained.contains(chain.node())) {
        chains.add(
            needsOwnAgent(chain) ? withNote(known, chain, accounts.get(chain.node())) : chain);
      }
    }
    return new Explanation(known.question(), known.steps(), chains);
  }

  /**
   * The other agent has its own token and settings for DNS, and may have another version. So it
   * adds details, but does not decide what this agent answers.
   */
  private static InstanceExplanation merged(Explanation known, InstanceExplanation reported) {
    for (InstanceExplanation own : known.chains()) {
      if (own.datacenter().isEmpty()
          && own.node().equals(reported.node())
          && !own.id().isEmpty()
          && own.id().equals(reported.id())) {
        InstanceExplanation both =
            reported.with(
                Stream.concat(
                        reported.steps().stream().filter(step -> !step.link().isOfAnswer()),
                        own.steps().stream().filter(step -> step.link().isOfAnswer()))
                    .toList());
        return both.answered() == own.answered() ? both : own;
      }
    }
    return reported;
  }

  /** Adds a note why the node's own agent did not explain the instance. */
  private static InstanceExplanation withNote(
      Explanation known, InstanceExplanation chain, @Nullable Report account) {
    String service = known.question().service();
    String why =
        account instanceof Report.Unavailable silent
            ? silent.why()
                + "; without its answer, this output cannot show the definition file or when the"
                + " checks ran"
            : "its agent was not asked, because this command asks at most "
                + MAX_AGENTS
                + " agents; to ask that agent, run: "
                + ShellWords.of("discovery", "why", service, "-node", chain.node());
    List<ExplanationStep> steps = new ArrayList<>(chain.steps());
    steps.addFirst(Link.DEFINITION.note(why, ""));
    return chain.with(steps);
  }
}
