limits = [{ http_max_conns_per_client = 300 }]
performance { raft_multiplier = 1 }
gossip_lan {
  probe_interval = "2s"
  gossip_nodes   = 4
}
