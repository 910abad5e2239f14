package io.discovery.agent.fallback;

/** What a change must not take from a machine. A cause stands before its effects. */
enum Condition {
  LEADER("the agent reached no server that has a leader"),
  SERVERS("the agent formed a cluster of its own"),
  GOSSIP("the agent did not reach its cluster by gossip"),
  ADDRESS("the agent advertised a loopback address, which no other member reaches"),
  NODE("the agent could not register its node as healthy"),
  SERVICES("the agent could not register its services"),
  DNS("the agent's DNS token could not read the machine's services"),
  RESOLVER("the machine's resolver did not reach the agent's DNS"),
  /** Unlike the next one, it holds while no Puppet server is healthy. */
  PUPPET_DOMAIN("the machine did not resolve the domain of its Puppet server"),
  PUPPET("the machine did not resolve the name of its Puppet server");

  private final String failure;

  Condition(String failure) {
    this.failure = failure;
  }

  String failure() {
    return failure;
  }

  /**
   * Whether it also depends on the resolver and on puppet.conf, which a run changes in any order.
   */
  boolean isOfHost() {
    return compareTo(RESOLVER) >= 0;
  }
}
