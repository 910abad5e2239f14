package io.discovery.api.parts;

import io.discovery.api.model.AgentJson.MemberJson;
import java.util.List;

/** The members of the cluster, as gossip knows them. Any thread; all methods return at once. */
public interface MemberView {
  /** This agent. */
  MemberJson self();

  /** All members, this agent included. */
  List<MemberJson> members();
}
