package io.discovery.fleet.part;

import io.discovery.acl.CommandRequirements;
import io.discovery.acl.PartCommand;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.catalog.fleet.PuppetRun;
import io.discovery.catalog.fleet.ResourceChange;
import io.discovery.catalog.values.FeatureLevel;
import io.discovery.catalog.wire.Entry;
import io.discovery.fleet.wire.FleetWire;
import java.io.IOException;
import java.util.List;

/** A report of an agent about its machine. Repeating one does no harm. */
public sealed interface FleetCommands extends PartCommand {
  /**
   * The state of Puppet.
   *
   * @param resources some of those that the run has affected; they are not kept in the state
   * @param sentAt seconds since the epoch, on the same clock as the times of the run
   */
  record ReportPuppet(String node, PuppetStatus status, List<ResourceChange> resources, long sentAt)
      implements FleetCommands {
    /** Enough to see what a commit was about; a first run changes hundreds. */
    public static final int MAX_RESOURCES = 30;

    public ReportPuppet {
      resources = List.copyOf(resources.subList(0, Math.min(resources.size(), MAX_RESOURCES)));
    }

    /** Reads what {@link #toBytes} has returned. */
    public static ReportPuppet ofBytes(byte[] bytes) throws IOException {
      if (FleetCodec.decode(FleetWire.Report.parseFrom(bytes)) instanceof ReportPuppet report) {
        return report;
      }
      throw new IOException("it is no report of a run");
    }

    public byte[] toBytes() {
      return FleetCodec.encode(this).toByteArray();
    }

    /** The start of the run, on the clock by which the report was received at that time. */
    public long startedMillis(long receivedMillis) {
      PuppetRun run = status.run();
      // sentAt is rounded down, which must not move the start after an effect of the run.
      return run == null ? receivedMillis : onClock(run.started() - 1, receivedMillis);
    }

    /** The end of the run on that clock. */
    public long endedMillis(long receivedMillis) {
      PuppetRun run = status.run();
      return run == null ? receivedMillis : onClock(run.ended(), receivedMillis);
    }

    private long onClock(long seconds, long receivedMillis) {
      return receivedMillis - 1000 * Math.max(0, Math.min(sentAt - seconds, receivedMillis / 1000));
    }
  }

  /**
   * Lookups since the last report. One without any says that the agent records them.
   *
   * @param incomplete whether the agent had no room for further ones
   * @param sentAt seconds since the epoch, on the same clock as the lookups
   */
  record ReportLookups(String node, List<LastLookup> lookups, boolean incomplete, long sentAt)
      implements FleetCommands {
    /** With the longest names, a report is as large as the largest value of a key. */
    public static final int MAX_LOOKUPS = 750;

    public ReportLookups {
      lookups = List.copyOf(lookups.subList(0, Math.min(lookups.size(), MAX_LOOKUPS)));
    }
  }

  @Override
  default void encode(Entry.Builder entry) {
    entry.setFleet(FleetCodec.encode(this).toByteString());
  }

  String node();

  @Override
  default int since() {
    return this instanceof ReportPuppet c && c.status().hasPartialRun()
        ? FeatureLevel.PARTIAL_RUNS
        : FeatureLevel.FLEET;
  }

  @Override
  default void require(CommandRequirements required, Snapshot state) {
    required.write(Resource.NODE, node());
  }
}
