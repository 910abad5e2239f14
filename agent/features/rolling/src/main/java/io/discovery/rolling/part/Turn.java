package io.discovery.rolling.part;

import io.discovery.catalog.values.FoldedNames;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One restart of a node's instances, in the replicated state.
 *
 * @param instances names of the services whose slots the turn needs, by the ids of their instances.
 *     They are stored because a program may deregister itself while it restarts.
 * @param queued index at which the turn was first declared; earlier turns are granted first
 * @param sinceMillis cluster time of the last change of its state
 */
public record Turn(
    Request request,
    SortedMap<String, String> instances,
    long queued,
    long sinceMillis,
    Admission admission) {
  /** How long a change may be held: four of Puppet's default run intervals, ms. */
  private static final long HELD_MILLIS = 2 * 3_600_000L;

  public Turn {
    instances = Collections.unmodifiableSortedMap(new TreeMap<>(instances));
  }

  /** The states of a turn. Their order is part of {@code rolling.proto}. */
  public enum State {
    /** The restart is due, but no command waits to do it. */
    PENDING,
    /** A command waits for the slots. */
    WAITING,
    /** The turn has its slots. */
    HELD,
    /** An instance has not come back, so the turn keeps its slots. */
    FAILED,
    /** The restart is complete. The turn remains to show the progress. */
    DONE,
    /** An operator has ended the turn, and its agent has not seen that yet. */
    RELEASED;

    /** Whether the instances of such a turn count as unavailable. */
    public boolean holds() {
      return this == HELD || this == FAILED;
    }

    /** Whether such a turn is neither complete nor released. */
    public boolean isOpen() {
      return this != DONE && this != RELEASED;
    }
  }

  /**
   * What the node's agent says about a turn.
   *
   * @param id unique on the node
   * @param reboot whether the turn needs all instances of the node, not only the named ones
   * @param limitMillis how long the turn may hold its slots before its node is overdue
   * @param problem why it has failed
   */
  public record Request(
      String id,
      List<String> serviceIds,
      boolean reboot,
      State state,
      String author,
      String reason,
      long limitMillis,
      String problem,
      Run run) {
    public Request {
      serviceIds = List.copyOf(serviceIds);
    }

    /** A restart or a reboot. */
    public Request(
        String id,
        List<String> serviceIds,
        boolean reboot,
        State state,
        String author,
        String reason,
        long limitMillis,
        String problem) {
      this(id, serviceIds, reboot, state, author, reason, limitMillis, problem, Run.NONE);
    }

    Request withoutAssessment() {
      Run plain =
          new Run(
              run.served(),
              run.catalogAgeMillis(),
              run.digest(),
              run.resources(),
              run.unfinished());
      return new Request(
          id, serviceIds, reboot, state, author, reason, limitMillis, problem, plain);
    }

    /** See {@link Run#onlyPassing}. */
    public Request withOnlyPassing(boolean onlyPassing) {
      Run next =
          new Run(
              run.served(),
              run.catalogAgeMillis(),
              run.digest(),
              run.resources(),
              run.unfinished(),
              run.assessment(),
              onlyPassing);
      return new Request(id, serviceIds, reboot, state, author, reason, limitMillis, problem, next);
    }

    Request withoutRun() {
      return new Request(id, serviceIds, reboot, state, author, reason, limitMillis, problem);
    }

    Request in(State next) {
      return new Request(id, serviceIds, reboot, next, author, reason, limitMillis, problem, run);
    }
  }

  /**
   * What the agent says about the Puppet run in a turn.
   *
   * @param served ids of the instances that had not failed before the run
   * @param catalogAgeMillis how long ago Puppet's catalog was compiled; 0 without a catalog
   * @param digest equal for runs that make the same changes
   * @param resources those that the run has changed
   * @param unfinished whether only another run can end the failure of the turn
   * @param onlyPassing whether the agent's DNS leaves out instances with a warning
   */
  public record Run(
      List<String> served,
      long catalogAgeMillis,
      String digest,
      List<String> resources,
      boolean unfinished,
      Assessment assessment,
      boolean onlyPassing) {
    /** The digest of a turn that has ended without a proof, which no change has. */
    public static final String UNPROVED = "unproved";

    /** The digest of a turn that has changed nothing. */
    public static final String UNCHANGED = "unchanged";

    public static final Run NONE = new Run(List.of(), 0, "", List.of(), false);

    /** Most resources that a turn names. */
    public static final int MAX_RESOURCES = 32;

    public Run {
      served = List.copyOf(served);
      resources = List.copyOf(resources);
    }

    /** A run as version 0.5.0 describes it. */
    public Run(
        List<String> served,
        long catalogAgeMillis,
        String digest,
        List<String> resources,
        boolean unfinished,
        Assessment assessment) {
      this(served, catalogAgeMillis, digest, resources, unfinished, assessment, false);
    }

    /** A run as version 0.4.0 describes it. */
    public Run(
        List<String> served,
        long catalogAgeMillis,
        String digest,
        List<String> resources,
        boolean unfinished) {
      this(served, catalogAgeMillis, digest, resources, unfinished, Assessment.NONE);
    }
  }

  /**
   * What a turn means for the other machines.
   *
   * @param keeps whether its run is known to remove no instance
   * @param wasDown whether its instances were broken before, and not by a turn
   * @param doubts why it has failed although its checks pass; if it is done, the accepted ones
   */
  public record Assessment(boolean keeps, boolean wasDown, List<Doubt> doubts) {
    public static final Assessment NONE = new Assessment(false, false, List.of());

    public Assessment {
      doubts = doubts.stream().distinct().sorted().toList();
    }
  }

  /**
   * What the servers note about a turn. Its times are cluster times, or 0 if they are unknown.
   *
   * @param exempt ids of the instances that got their slots without regard to the budget
   * @param compiledMillis when Puppet's catalog was compiled
   * @param dueMillis when the first of the turns was declared that this one repeats
   * @param lostMillis when the first of them failed by a loss
   */
  public record Admission(
      List<String> exempt, long compiledMillis, long dueMillis, long lostMillis) {
    public static final Admission NONE = new Admission(List.of(), 0, 0, 0);

    public Admission {
      exempt = List.copyOf(exempt);
    }
  }

  public State state() {
    return request.state();
  }

  /** Whether it is for the changes of a Puppet run. */
  public boolean isChange() {
    return admission.compiledMillis() > 0;
  }

  /** Whether its instances have proved healthy after a restart or a change. */
  public boolean isProof() {
    String digest = request.run().digest();
    return state() == State.DONE && !digest.equals(Run.UNPROVED) && !digest.equals(Run.UNCHANGED);
  }

  public List<Doubt> doubts() {
    return request.run().assessment().doubts();
  }

  /** Whether it has failed only because instances or checks are no longer declared. */
  public boolean isLoss() {
    return state() == State.FAILED && Doubt.areLosses(doubts());
  }

  /** Whether it has lost only instances. It then holds only turns that may do the same. */
  public boolean isRemoval() {
    return isLoss() && !doubts().contains(Doubt.FEWER_CHECKS);
  }

  /** Whether this turn has no slots yet, and could repeat the loss of another one. */
  public boolean isHeldBy(Turn loss) {
    return state().isOpen() && !state().holds() && mayRepeat(loss);
  }

  boolean mayRepeat(Turn loss) {
    return isChange() && !(loss.isRemoval() && request.run().assessment().keeps());
  }

  /** Whether it has waited for its slots so long that an operator should know. */
  public boolean isOverdue(long now) {
    long due = admission.dueMillis();
    return state().isOpen() && !state().holds() && due > 0 && now - due >= HELD_MILLIS;
  }

  /** Whether the turn needs a slot of that service. */
  public boolean concerns(String service) {
    String folded = FoldedNames.fold(service);
    return instances.values().stream().anyMatch(each -> FoldedNames.fold(each).equals(folded));
  }

  Turn in(State next, long now) {
    return new Turn(request.in(next), instances, queued, now, admission);
  }

  Turn exempting(List<String> ids) {
    Admission next =
        new Admission(
            ids, admission.compiledMillis(), admission.dueMillis(), admission.lostMillis());
    return new Turn(request, instances, queued, sinceMillis, next);
  }

  Turn notingLoss(long now) {
    if (!isLoss() || admission.lostMillis() > 0) {
      return this;
    }
    Admission next =
        new Admission(admission.exempt(), admission.compiledMillis(), admission.dueMillis(), now);
    return new Turn(request, instances, queued, sinceMillis, next);
  }
}
