package io.discovery.api;

import io.discovery.api.model.AgentJson.MemberJson;
import io.discovery.api.parts.MemberView;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The members of a datacenter with one server. */
final class OneMember implements MemberView {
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
}
