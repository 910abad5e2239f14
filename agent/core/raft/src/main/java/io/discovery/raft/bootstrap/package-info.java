/**
 * Bootstrapping: how servers that know only each other's addresses form one cluster, once.
 *
 * <p>Raft needs the same first configuration at each server. N servers ({@code bootstrap_expect})
 * start in any order, possibly half an hour apart. Their addresses may not answer, belong to other
 * servers, or be their own. If two groups of them formed a cluster each, both would accept writes,
 * and those of one would be lost. So it is not enough that a server counts the others: all members
 * must agree on the members.
 *
 * <p>Begin reading with {@link io.discovery.raft.bootstrap.Bootstrap}, the protocol as a state
 * machine without thread, clock or socket, like {@link io.discovery.raft.RaftCore}. {@link
 * io.discovery.raft.bootstrap.BootstrapRules} contains the decisions on which safety depends.
 *
 * <p><b>Design.</b> An atomic commitment whose coordinator may fail for ever. A {@link
 * io.discovery.raft.bootstrap.BootstrapPlan} names N servers and the id of a cluster. Each of them
 * accepts or refuses it, once, and makes that durable before it tells another server ({@link
 * io.discovery.raft.bootstrap.BootstrapState}). If all accept, the cluster is formed. If one
 * refuses, the plan has failed.
 *
 * <p><b>Messages.</b> There is one message, the {@link io.discovery.raft.bootstrap.PeerStatus},
 * used as query and as answer. It contains the sender's durable promise and refusals, and the
 * acceptances of other servers that it knows of. Its content never becomes false, so it may arrive
 * late, twice, in any order, or through other servers. To propose a plan, a server accepts a plan
 * of its own; its next message contains it.
 *
 * <p><b>Promises and refusals.</b> A server that accepts a plan promises to take part in no other
 * one ({@link io.discovery.raft.bootstrap.BootstrapRules#mayPromise}). It refuses any other plan
 * that names it: for each proposer it stores the highest number that it will never accept. It
 * withdraws a promise only if it knows that the plan has failed ({@link
 * io.discovery.raft.bootstrap.BootstrapRules#mayWithdraw}), and refuses the plan from then on. A
 * plan is known to have failed if a member has refused it, if a member belongs to another cluster,
 * or if its proposer has made a later plan, and so has withdrawn this one. A cluster is known to be
 * formed if all members have accepted the plan ({@link
 * io.discovery.raft.bootstrap.BootstrapRules#isComplete}), or if any server belongs to it. Each
 * member that knows this starts; none waits for the proposer.
 *
 * <p><b>Why a plan cannot both fail and succeed.</b> Take the first member that withdrew from a
 * plan or refused it. No member had withdrawn before, so this member acted on a refusal, and the
 * first refusal of all came from a member that had never accepted the plan. Either that member
 * refused a number, and accepts none up to it later. Or it belonged to another cluster, which is
 * possible only without a promise to this plan, and it makes no promise afterwards. So that member
 * never accepts the plan, and no server ever sees the acceptances of all. Hence <i>no member ever
 * withdrew from a plan that succeeds</i>, not even one that no longer answers.
 *
 * <p><b>Why there is one cluster.</b> No server is a member of two plans that succeed: it would
 * have had to withdraw from one. Of five servers any two groups of three have one in common, so
 * they form one cluster however the network is partitioned. The same holds for any two plans of N
 * among 2N-1 servers or fewer. Among more servers, two groups that cannot reach each other may both
 * form a cluster, as with any number that is less than a majority of all servers. So {@code
 * bootstrap_expect} must be more than half of the servers that are started. A server that belongs
 * to a cluster never forms another one, whatever messages it receives.
 *
 * <p><b>Which server proposes</b> ({@code PlanProposer}) does not matter for safety, only for how
 * soon the cluster is formed. Among the running servers without a promise that have the same
 * expectation and datacenter, the one with the lowest id proposes the N lowest. A server that knows
 * a lower one which does not propose waits ten seconds for it. Each member must have sent a message
 * within the last seconds, and each address must have been tried once. After a refusal the proposer
 * waits for a random time. If a cluster is known, no server proposes or accepts a plan: there is
 * one to join ({@link io.discovery.raft.bootstrap.JoinableCluster}).
 *
 * <p><b>Joining</b> is left to the transport of Raft's messages. The cluster adds the server as a
 * learner and makes it a voter once it has caught up. Before the server creates its log, its
 * membership must be durable ({@link io.discovery.raft.bootstrap.Input.Join}). A server with a
 * promise does not join, because the other members may form a cluster with it.
 *
 * <p><b>Afterwards</b> a server continues to answer, because another server may need exactly its
 * answer. It also polls its addresses once a minute, because a server there may know no other
 * member of the cluster. If it finds servers of another cluster, it reports them in the log.
 *
 * <p><b>Recovered clusters.</b> A cluster that was recovered from the surviving logs of another one
 * ({@link io.discovery.raft.recovery}) says so in each message, and so do the servers that join it.
 * A server of the old cluster that receives this stores it durably and takes no further part in any
 * cluster. It polls its addresses at its start, while it may not vote yet, so that servers which
 * were believed lost do not continue as a second cluster. They can do so only if they are a
 * majority and reach no server of the recovered cluster, and only until they reach one.
 *
 * <p><b>The price</b> is that of every atomic commitment. If a member is lost for ever before its
 * answer is known, the other members can neither form the cluster nor withdraw: the lost member may
 * have accepted, have learned that all did, and have started. This is rare, because only servers
 * that sent a message within the last three seconds are proposed. Otherwise an operator must
 * decide, and the log says which file to remove at which servers. Removing it turns the server into
 * a new one, like the loss of its data directory: id and promise are in one file, so that no server
 * can lose one and keep the other.
 *
 * <p><b>Bounds.</b> Members of a plan (9), proposers whose refusal is stored (32; plans of further
 * ones are neither accepted nor refused), addresses (64), servers whose status is kept (64), one
 * query at a time to an address, one state at a time being stored.
 *
 * <p><b>Deliberately absent:</b> gossip about addresses that were not configured or reported;
 * automatic decisions that need an operator's knowledge; clusters of fewer servers than expected.
 *
 * <p><b>Sources.</b> Skeen, "Nonblocking Commit Protocols" (SIGMOD 1981), for why every protocol of
 * this kind can block; Gray and Lamport, "Consensus on Transaction Commit" (TODS 2006), for
 * decentralised two-phase commit, in which each participant sends its answer to all.
 */
@NullMarked
package io.discovery.raft.bootstrap;

import org.jspecify.annotations.NullMarked;
