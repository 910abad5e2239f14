package io.discovery.catalog.leader;

import io.discovery.catalog.Command;
import io.discovery.catalog.leader.Evidence.Question;
import io.discovery.catalog.leader.Reconciliation.Input;
import io.discovery.catalog.registry.SerfHealth;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the reported health of each machine can be believed. There are two sources:
 * gossip, and the servers' {@link AgentContacts}. They can disagree in two ways:
 *
 * <ul>
 *   <li>Gossip has given up an agent that still calls. A single one has failed, because its
 *       firewall may block its services, too. If they are many, gossip is blocked; they stay, and
 *       the calls alone decide ({@link GossipOutage}).
 *   <li>Gossip reaches an agent whose writes do not arrive. That is a {@link Doubt}, which a {@link
 *       DoubtSurvey} finds. Its node gets a warning, unless that would take too many instances from
 *       a pool. An instance whose failure is refused gets a critical check ({@link
 *       RefusedFailures}).
 * </ul>
 *
 * <p>The calls alone decide about an agent that gossip has never reached.
 *
 * <p>{@link Reconciliation} writes each verdict as {@link SerfHealth}, from which the next leader
 * continues. Times are ns of a monotonic clock, and names are folded. Belongs to one thread.
 */
public final class HealthTrust {
  /**
   * After this time with servers but without members, an agent asks to be judged by its calls. A
   * join may follow long after the servers' return.
   */
  public static final int JOIN_SECONDS = 45;

  /** The time between two steps while a verdict may change without a change of the members. */
  static final long STEP_NANOS = Duration.ofSeconds(1).toNanos();

  /** Either a question, or the values of a {@link Reconciliation.Output}. */
  public record Output(@Nullable Question question, List<Command> commands, long wakeAt) {}

  /** What a server remembers while it leads. */
  private record Term(GossipOutage outage, DoubtSurvey survey) {}

  private final Reconciliation reconciliation;
  private final String serverService;
  private @Nullable Term term;

  /**
   * @param reconnect how long the node of a failed agent is kept
   * @param serverService marks the servers, whose faults Raft shows
   */
  public HealthTrust(Duration reconnect, String serverService) {
    this.reconciliation = new Reconciliation(reconnect);
    this.serverService = serverService;
  }

  /**
   * Judges all machines. A server that does not lead only observes the members.
   *
   * @param evidence must not be older than the members in the input
   */
  public Output step(long now, Input input, Evidence evidence) {
    if (!input.leads()) {
      term = null;
      return new Output(null, List.of(), reconciliation.step(now, input).wakeAt());
    }
    if (term == null) {
      term =
          new Term(
              new GossipOutage(), new DoubtSurvey(now, input.snapshot().registry(), serverService));
    }
    return judge(new Observation(now, input, evidence), term.outage(), term.survey());
  }

  private Output judge(Observation seen, GossipOutage outage, DoubtSurvey survey) {
    outage.observe(seen);
    if (!seen.hasContacts() && (outage.needsContacts(seen) || seen.now >= survey.dueAt)) {
      return new Output(Question.CONTACTS, List.of(), seen.now);
    }
    survey.runIfDue(seen);
    Input input = seen.input;
    Reconciliation.Output result =
        reconciliation.step(
            seen.now,
            new Input(true, input.snapshot(), input.self(), outage.members(seen), input.all()),
            new Reconciliation.Verdicts(
                survey.healthOfLiving(seen),
                name -> survey.isUnheard(seen, name),
                failed -> outage.kept(seen, failed)));
    if (seen.question != null) {
      return new Output(seen.question, List.of(), seen.now);
    }
    List<Command> commands = new ArrayList<>(result.commands());
    commands.addAll(RefusedFailures.commands(seen.registry, survey.failures));
    // Only a settled verdict gets a note, which would otherwise overwrite the new one.
    if (result.commands().isEmpty() && seen.hasContacts()) {
      commands.addAll(RefusalNotes.commands(seen.registry, seen.contacts, survey.doubts));
    }
    // A warning must end as soon as a pool needs the machine.
    boolean changing = outage.hasTimers() || survey.warns || !survey.failures.isEmpty();
    long next = changing ? seen.now + STEP_NANOS : survey.dueAt;
    return new Output(null, commands, Math.min(next, result.wakeAt()));
  }

  /** The machines of which the operator must learn; immutable, and empty unless this one leads. */
  public SortedMap<String, Doubt> doubts() {
    return term == null ? Collections.emptySortedMap() : term.survey().doubts;
  }
}
