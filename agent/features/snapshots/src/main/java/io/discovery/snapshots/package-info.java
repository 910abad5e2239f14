/**
 * Automatic snapshots: every server regularly saves the state of the cluster, so that a cluster
 * that has lost its data can be restored even if no operator has made a backup.
 *
 * <p>Begin reading with {@link io.discovery.snapshots.AutomaticSnapshots}.
 *
 * <p><b>Every server stores its own snapshots.</b> Each server has the whole state, so nothing is
 * sent over the network, and a full or failed disk affects one server only. A change of leader does
 * not affect the schedule: the next snapshot is due by the age of the last one in the directory. A
 * server that knows no leader takes no snapshot, because its state may be old.
 *
 * <p><b>Parts.</b> {@link io.discovery.snapshots.SnapshotPolicy} decides when a snapshot is taken,
 * how large it may be, and which snapshots are removed; its caller passes the time and the stored
 * snapshots. {@link io.discovery.snapshots.SnapshotDirectory} manages the files: an archive gets
 * its final name once it is synced and has been read back, and no older snapshot is removed before.
 * {@link io.discovery.snapshots.AutomaticSnapshots} runs both on a thread that exists only during a
 * run.
 *
 * <p><b>Snapshots of an earlier cluster</b> are counted separately. After a loss of all data the
 * servers form a new cluster, and its snapshots must not displace those from which it is to be
 * restored.
 */
@NullMarked
package io.discovery.snapshots;

import org.jspecify.annotations.NullMarked;
