package io.discovery.api;

import io.discovery.api.model.AgentJson.Identity;
import io.discovery.api.model.AgentJson.MemberJson;
import io.discovery.api.parts.AgentInfo;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The agent of a datacenter with one server. */
final class OneServerInfo implements AgentInfo {
  volatile boolean definitionsLoaded = true;
  volatile Definitions definitions = new Definitions(0, new TreeMap<>());

  @Override
  public MemberJson self() {
    SortedMap<String, String> tags =
        new TreeMap<>(
            Map.of(
                "acls", "0",
                "bootstrap", "1",
                "build", "1.8.7:",
                "dc", "home",
                "ft_fs", "1",
                "id", RunningApi.NODE_ID,
                "port", "28300",
                "raft_vsn", "3",
                "role", "consul"));
    tags.putAll(
        Map.of(
            "segment", "",
            "vsn", "2",
            "vsn_max", "3",
            "vsn_min", "2",
            "wan_join_port", "28302"));
    return MemberJson.of(RunningApi.NODE, "127.0.0.1", 28301, tags, /* alive= */ true);
  }

  @Override
  public List<MemberJson> members() {
    return List.of(self());
  }

  @Override
  public boolean definitionsLoaded() {
    return definitionsLoaded;
  }

  @Override
  public Definitions definitions() {
    return definitions;
  }

  @Override
  public Identity identity() {
    return new Identity("home", RunningApi.NODE, RunningApi.NODE_ID, "abc", true, "0.1.0");
  }

  @Override
  public Map<String, String> meta() {
    return Map.of("rack", "r9");
  }

  @Override
  public Map<String, Object> settings() {
    return new TreeMap<>(
        Map.of(
            "ClientAddrs",
            List.of("127.0.0.1"),
            "DNSPort",
            8600,
            "EnableDebug",
            false,
            "NodeName",
            RunningApi.NODE));
  }

  @Override
  public Map<String, Map<String, String>> stats() {
    Map<String, Map<String, String>> stats = new TreeMap<>();
    stats.put("agent", new TreeMap<>(Map.of("checks", "0", "services", "0")));
    stats.put("raft", new TreeMap<>(Map.of("state", "Leader", "term", "2")));
    return stats;
  }
}
