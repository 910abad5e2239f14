groups:
  datacenter:
    query:
      dc: string; The datacenter that answers. By default, that of the agent.
  json:
    query:
      pretty: present; Indents the JSON.
  blocking:
    query:
      index: unsigned; Blocks until the data is newer than this index of an earlier answer.
      wait: duration; Longest time to block. The default is 5m, the limit 10m.
  indexed:
    headers:
      X-Consul-Index!: unsigned; Index of the data, for the next blocking query.
  consistency:
    query:
      stale: present; Accepts data that may be old, also without a leader.
      max_stale: duration; Like `stale`, but the leader answers if the agent has not heard from it for so long.
      consistent: present; The leader confirms its leadership with a majority first. Excludes `stale` and `cached`.
  leader:
    headers:
      X-Consul-Knownleader: boolean; Whether the cluster has a leader.
      X-Consul-Lastcontact: unsigned; Milliseconds since the last contact with the leader.
      X-Consul-Effective-Consistency: enum<leader stale consistent>; The consistency mode of the answer.
  cache:
    query:
      cached: present; Answers from the memory of the agent, which the servers keep current.
    headers:
      X-Cache: enum<HIT MISS>; With `cached`, whether the agent had the data.
      Age: unsigned; With `cached`, seconds since the data was known to be current.
  visibility:
    headers:
      X-Consul-Results-Filtered-By-ACLs: boolean; Present if entries were left out that the client may not read.
      X-Discovery-Hidden-By-ACLs: boolean; Present if the permissions of a request without a token leave the answer empty, whatever exists.
  near:
    query:
      near: string; Sorts by round-trip time from this node. `_agent` is the node of the agent.
  nodes:
    query:
      node-meta: list<string>; Only nodes that have all of this metadata, each as `KEY:VALUE`.
  tags:
    query:
      tag: list<string>; Only instances that have all of these tags.
  decision:
    query:
      reason: string; Why this is done, for other operators.
      author: string; Who does it.
  intervention:
    query:
      enable!: boolean; Whether the maintenance or weight begins or ends.
      for: duration; Ends it after this time.
  weight:
    query:
      weight: unsigned; Up to 65535; 0 removes the instance from DNS. Required with `enable=true`.
