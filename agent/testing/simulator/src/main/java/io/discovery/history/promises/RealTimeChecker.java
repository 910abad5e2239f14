package io.discovery.history.promises;

import static java.time.Duration.ZERO;

import io.discovery.history.promises.Facts.Agent;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Checks the promises where waiting costs real time. It judges each observation twice: with the
 * promised times, and with none. Once the second judgement finds nothing, the observations could
 * last for ever, so the test need not wait for the promised times to pass.
 */
public final class RealTimeChecker {
  private static final Limits AT_ONCE = new Limits(ZERO, ZERO, ZERO, ZERO, ZERO, ZERO);

  private final Facts facts;
  private final Set<String> breaches = new TreeSet<>();
  private final Set<String> pending = new TreeSet<>();
  private final Promises promised;
  private final Promises atOnce;
  private Set<String> strictFindings = pending;

  public RealTimeChecker(Facts facts) {
    this.facts = facts;
    promised = new Promises(facts, Limits.DEFAULTS, breaches::add);
    atOnce = new Promises(facts, AT_ONCE, finding -> strictFindings.add(finding));
  }

  /** Judges what is shown now, and will be observed again. */
  public void lasting(Consumer<Promises> observation) {
    judge(observation, pending);
  }

  /** Judges what a machine's agent shows now. An agent that has just started may be behind. */
  public void shownBy(String machine, Consumer<Promises> observation) {
    if (facts.lasts(facts.agents, machine, Agent.RUNS, Limits.DEFAULTS.dns())) {
      observation.accept(promised);
    }
    strictFindings = pending;
    observation.accept(atOnce);
  }

  /** Judges a message or an error, which a recent event may excuse. */
  public void single(Consumer<Promises> observation) {
    judge(observation, new TreeSet<>());
  }

  /** Judges a run of Puppet, for which it does not matter how recent the event is. */
  public void puppetRun(String machine, boolean changed) {
    judge(promises -> promises.puppetRun(machine, changed), breaches);
  }

  private void judge(Consumer<Promises> observation, Set<String> findings) {
    observation.accept(promised);
    strictFindings = findings;
    observation.accept(atOnce);
  }

  /** The machine no longer belongs to the site. */
  public void retire(String machine) {
    promised.files(machine, "");
    facts.agents.remove(machine);
    facts.instances.remove(machine);
    facts.files.remove(machine);
  }

  /** Returns the breaches since the last call. */
  public Set<String> takeBreaches() {
    return take(breaches);
  }

  /** Returns what was observed since the last call, and becomes a breach if it lasts. */
  public Set<String> takePending() {
    return take(pending);
  }

  private static Set<String> take(Set<String> findings) {
    Set<String> taken = new TreeSet<>(findings);
    findings.clear();
    return taken;
  }
}
