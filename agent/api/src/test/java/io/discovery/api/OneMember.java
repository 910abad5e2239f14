package io.discovery.api;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The members of a datacenter with one server. */
final class OneMember implements MemberView {
  @Override
  public Member self() {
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
    return new Member(
        RunningApi.NODE,
        "127.0.0.1",
        28301,
        tags,
        Status.ALIVE,
        new Versions(1, 5, 2),
        new Versions(2, 5, 4));
  }

  @Override
  public List<Member> members() {
    return List.of(self());
  }
}
