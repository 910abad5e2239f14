package io.discovery.server.replica;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Parts;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.WallTimes;
import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.codec.CommandCodec;

/** Computes the state after an entry. The simulator does so once for all its servers. */
public interface Applier {
  /** Computes every entry. */
  Applier STANDARD = () -> Parts.NONE;

  /** The parts of a catalog that begins empty. */
  Parts parts();

  /** Returns the wall-clock time for an entry that is proposed now; 0 if nothing will read it. */
  default long wallTime() {
    return 0;
  }

  /** What the applied entries tell about the time of day. Any thread. */
  default WallTimes wallTimes() {
    return WallTimes.NONE;
  }

  /** Applies an entry with a command. */
  default ApplyResult command(Snapshot before, long index, byte[] payload) {
    CommandCodec.Stamped stamped = CommandCodec.decode(payload, before.parts());
    return Apply.apply(before, index, stamped.clusterTime(), stamped.command());
  }

  /** Applies the entry with which a leader begins its term. */
  default Snapshot termStart(Snapshot before, long index) {
    return Apply.skip(before, index);
  }

  /** Applies an entry with the members of the cluster. */
  default Snapshot configuration(Snapshot before, long index, int featureLevel) {
    return Apply.configured(before, index, featureLevel);
  }
}
