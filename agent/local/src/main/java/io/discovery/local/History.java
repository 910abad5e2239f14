package io.discovery.local;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.localstate.Output;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * The latest results of checks, and the earlier ones that changed the status. Written by the thread
 * of the local state, read by any thread. Equal outputs in a row are stored once.
 */
final class History {
  /** Results that are kept for one check: eight minutes if it runs every ten seconds. */
  static final int MAX_RESULTS = 50;

  /** Earlier changes of status that are kept for one check: ten failures and their ends. */
  static final int MAX_CHANGES = 20;

  /** How much of an output is kept, characters: its first lines are enough for a list. */
  static final int MAX_OUTPUT = 512;

  /** A check without a result for this long after a restart no longer exists, ms. */
  private static final long REMEMBERED_MILLIS = TimeUnit.MINUTES.toMillis(10);

  /** The first bytes of the file: "dhi", and the version of its format. */
  private static final int MAGIC = 0x64_68_69_02;

  private final Map<String, List<LocalAgent.Finding>> byCheck = new ConcurrentHashMap<>();

  /** Results from before the restart of the agent, until the check has a new result. */
  private volatile Map<String, List<LocalAgent.Finding>> before = Map.of();

  private volatile long forgetAt;

  /**
   * Adds results, and removes those of checks that no longer exist.
   *
   * @param checks ids of all existing checks
   * @param now milliseconds since the epoch
   */
  void add(List<Output.Finding> findings, Set<String> checks, long now) {
    for (Output.Finding each : findings) {
      String output = head(each.output());
      add(each.checkId(), new LocalAgent.Finding(now, each.status(), output, each.flapping()));
    }
    if (byCheck.size() > checks.size()) {
      byCheck.keySet().retainAll(checks);
    }
    if (!before.isEmpty() && now > forgetAt) {
      before = Map.of();
    }
  }

  private void add(String checkId, LocalAgent.Finding finding) {
    List<LocalAgent.Finding> all =
        byCheck.computeIfAbsent(checkId, id -> new ArrayList<>(before.getOrDefault(id, List.of())));
    synchronized (all) {
      boolean same = !all.isEmpty() && all.getLast().output().equals(finding.output());
      all.add(
          same
              ? new LocalAgent.Finding(
                  finding.at(), finding.status(), all.getLast().output(), finding.flapping())
              : finding);
      if (all.size() > MAX_RESULTS) {
        trim(all);
      }
    }
  }

  /** The result that is no longer among the latest stays only if it has changed the status. */
  private static void trim(List<LocalAgent.Finding> all) {
    int aged = all.size() - MAX_RESULTS - 1;
    CheckStatus previous = aged == 0 ? CheckStatus.PASSING : all.get(aged - 1).status();
    if (all.get(aged).status() == previous) {
      all.remove(aged);
    } else if (aged >= MAX_CHANGES) {
      all.removeFirst();
    }
  }

  private static String head(String output) {
    int end = Math.min(output.length(), MAX_OUTPUT);
    boolean split = end < output.length() && Character.isLowSurrogate(output.charAt(end));
    return output.substring(0, split ? end - 1 : end);
  }

  /** The latest results of a check, the newest first. */
  List<LocalAgent.Finding> of(String checkId) {
    List<LocalAgent.Finding> all = withChanges(checkId);
    return all.subList(0, Math.min(all.size(), MAX_RESULTS));
  }

  /** Like {@link #of}, followed by the earlier changes of status. */
  List<LocalAgent.Finding> withChanges(String checkId) {
    List<LocalAgent.Finding> all = byCheck.getOrDefault(checkId, before.get(checkId));
    if (all == null) {
      return List.of();
    }
    List<LocalAgent.Finding> found;
    synchronized (all) {
      found = new ArrayList<>(all);
    }
    Collections.reverse(found);
    return found;
  }

  /** Writes all results, for {@link #read}. */
  void write(DataOutputStream out) throws IOException {
    out.writeInt(MAGIC);
    Map<String, List<LocalAgent.Finding>> all = new HashMap<>(before);
    all.putAll(byCheck);
    out.writeInt(all.size());
    for (String checkId : all.keySet()) {
      List<LocalAgent.Finding> found = withChanges(checkId);
      out.writeUTF(checkId);
      out.writeInt(found.size());
      for (LocalAgent.Finding each : found) {
        out.writeLong(each.at());
        out.writeUTF(each.status().wireName());
        out.writeUTF(each.output());
        out.writeBoolean(each.flapping());
      }
    }
  }

  private static CheckStatus status(String name) throws IOException {
    return CheckStatus.ofWireName(name).orElseThrow(() -> new IOException("status " + name));
  }

  /**
   * Reads results that {@link #write} has written.
   *
   * @param now milliseconds since the epoch
   * @throws IOException if the content is not a history of this version
   */
  void read(DataInputStream in, long now) throws IOException {
    if (in.readInt() != MAGIC) {
      throw new IOException("this version of discovery does not know the file's format");
    }
    Map<String, List<LocalAgent.Finding>> all = new HashMap<>();
    for (int checks = in.readInt(); checks > 0; checks--) {
      List<LocalAgent.Finding> found = new ArrayList<>();
      all.put(in.readUTF(), found);
      for (int findings = in.readInt(); findings > 0; findings--) {
        long at = in.readLong();
        CheckStatus status = status(in.readUTF());
        found.addFirst(new LocalAgent.Finding(at, status, in.readUTF(), in.readBoolean()));
      }
    }
    forgetAt = now + REMEMBERED_MILLIS;
    before = all;
  }
}
