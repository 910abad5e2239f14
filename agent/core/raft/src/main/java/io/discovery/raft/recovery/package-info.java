/**
 * Recovery: how a cluster that has permanently lost its majority continues from the surviving logs.
 *
 * <p>An operator decides that the majority is lost. {@link
 * io.discovery.raft.recovery.ClusterRecovery} decides everything else.
 *
 * <p><b>Which log is used.</b> The surviving log with the highest (last term, last index), for the
 * same reason that a voter refuses a candidate with a shorter log (Raft paper §5.4.1). It has every
 * acknowledged entry of earlier terms, and as many entries of its last term as any other survivor.
 * Entries that other logs have beyond it were never acknowledged. If the complete logs are a
 * majority of the voters, no acknowledged entry is missing, as after any election. Otherwise the
 * entries acknowledged last may be missing, and there is no way to find out.
 *
 * <p><b>A new cluster.</b> The recovered cluster has a new cluster id, and its only member a new
 * server id. So no message, vote or file of the old cluster is valid in it, whatever returns, and
 * none of its servers is valid in the old one. {@link
 * io.discovery.raft.bootstrap.BootstrapState#replaces} keeps the old cluster from running beside
 * it.
 *
 * <p><b>Indexes never decrease</b>, not even for clients that have read one from a server that is
 * lost now: the new log continues far above all known indexes ({@link
 * io.discovery.raft.recovery.ClusterRecovery#SKIPPED}). For that, it begins with a snapshot of the
 * state.
 *
 * <p><b>Deliberately absent:</b> merging the entries of several logs. Of two logs that differ, one
 * is a prefix of the other or has entries that were never acknowledged.
 *
 * <p><b>Sources.</b> Ongaro's dissertation names the case and leaves it to operators (§4.4,
 * "disaster recovery"); etcd's {@code etcdutl snapshot restore --bump-revision} for the indexes.
 */
@NullMarked
package io.discovery.raft.recovery;

import org.jspecify.annotations.NullMarked;
