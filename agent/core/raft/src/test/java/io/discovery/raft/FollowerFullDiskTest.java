package io.discovery.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.raft.persistent.Persist;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Which entries one of three servers still has after its disk refused a write. */
class FollowerFullDiskTest extends ServerOfThree {
  /** Makes the server leader and proposes this many entries. */
  private Persist leadAndPropose(int entries) {
    lead();
    persist();
    for (int i = 0; i < entries; i++) {
      step(new Input.Propose(List.of(new Proposal(i, new byte[] {1}))));
    }
    return Objects.requireNonNull(last.persist());
  }

  /**
   * The disk refuses the requests of the term, and then has space. Returns the last index that the
   * server requests again.
   */
  private long lastIndexAfterRefusal(long term) {
    step(new Input.NotPersisted(term, "disk full"));
    return Objects.requireNonNull(step(new Input.StorageProbed(true)).persist()).index();
  }

  @Test
  void entriesOfAnOlderTermAreDurableEvenIfTheAnswerArrivesInALaterTerm() {
    Persist requested = leadAndPropose(2);
    receive(append(C, 5, requested.index(), requested.term(), entry(requested.index() + 1, 5)));
    step(new Input.Persisted(requested.term(), requested.index()));
    assertEquals(requested.index(), lastIndexAfterRefusal(5));
  }

  @Test
  void entriesReplacedBeforeTheAnswerAreNotDurable() {
    Persist requested = leadAndPropose(2);
    receive(append(C, 5, 1, 1, entry(2, 5), entry(3, 5)));
    step(new Input.Persisted(requested.term(), requested.index()));
    assertEquals(1, lastIndexAfterRefusal(5));
  }
}
