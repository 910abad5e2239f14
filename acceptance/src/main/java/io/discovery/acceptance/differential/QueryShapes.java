package io.discovery.acceptance.differential;

import static io.discovery.acceptance.differential.Shape.flag;
import static io.discovery.acceptance.differential.Shape.list;
import static io.discovery.acceptance.differential.Shape.map;
import static io.discovery.acceptance.differential.Shape.member;
import static io.discovery.acceptance.differential.Shape.number;
import static io.discovery.acceptance.differential.Shape.struct;
import static io.discovery.acceptance.differential.Shape.text;

import java.util.ArrayList;
import java.util.List;

/** The bodies of prepared queries, after Consul's {@code structs.PreparedQuery}. */
final class QueryShapes {
  /** Stands for the session of each server. */
  static final String SESSION = "5e551011-0000-4000-8000-000000000000";

  /** The id of nothing. */
  static final String UNKNOWN = "0abcdef0-0000-4000-8000-000000000000";

  private static final List<String> VARIABLES =
      List.of(
          "${name.suffix}",
          "${name.full}",
          "${name.prefix}",
          "${match(1)}",
          "${match(2)}",
          "${match(0)}",
          "${match(9)}",
          "${ match( 1 ) }",
          "${agent.segment}",
          "!${match(2)}",
          "v${match(2)}${agent.segment}");

  private static final List<String> ODD_TEXTS =
      List.of(
          "$${name.full}",
          "$$${name.full}",
          "a$$b",
          "$",
          "a}",
          "${",
          "${}",
          "${nope}",
          "${nope(1)}",
          "${match()}",
          "${match(1,2)}",
          "${match(01)}",
          "${NAME.FULL}",
          "${match(-1)}",
          "${match(1+1)}",
          "${\"web\"}",
          "\"web\"\\n");

  static final Shape PLAIN = query(false);
  static final Shape TEMPLATE = query(true);

  private QueryShapes() {}

  private static Shape query(boolean template) {
    return struct(
        member("ID", 3, text("", "", UNKNOWN)),
        member(
            "Name",
            97,
            template
                ? text("geo-", "geo-", "geo-", "GEO-", "geo-web", "geo.", "")
                : mostly(
                    List.of("geo-web", "Site", "geo-web-v1", "_web._tcp"),
                    List.of("a/b", "a b", "é", UNKNOWN))),
        member("Session", 10, mostly(List.of(SESSION), List.of(UNKNOWN, "short"))),
        member("Token", 5, text("", "secret", "<hidden>")),
        member(
            "Template",
            template ? 100 : 10,
            struct(
                member(
                    "Type",
                    template ? 100 : 0,
                    mostly(List.of("name_prefix_match"), List.of("NAME_PREFIX_MATCH", "regexp"))),
                member(
                    "Regexp",
                    70,
                    mostly(
                        List.of(
                            "^geo-(.*?)-([^\\-]+?)$",
                            "^geo[-.]([a-z]+)(?:-(\\w+))?",
                            "(?i)^GEO-(?P<service>web|db)"),
                        List.of("(", "(?=a)", "(a)\\1", "[[:alpha:]]+", "\\pL+", "a{1001}"))),
                member("RemoveEmptyTags", 50, flag()))),
        member("Service", 99, service(template)),
        member(
            "DNS",
            30,
            struct(
                member(
                    "TTL",
                    90,
                    mostly(
                        List.of("10s", "1m30s", "0", "0s", "1.5h", "500ms"),
                        List.of(
                            "10", "-1s", "-0s", "+5s", "+0", ".5s", "1d", "5µs", "100000h", "soon",
                            "1s "))))),
        member("CreateIndex", 4, number(7)),
        member("ModifyIndex", 4, number(7)));
  }

  private static Shape service(boolean template) {
    return struct(
        member("Service", 99, texts(template, "web", "web", "web", "WEB", "db", "absent")),
        member(
            "Failover",
            25,
            struct(
                member("NearestN", 60, number(1, 1, 2, 3, 3, 100, 3_000_000_000L, -1)),
                member("Datacenters", 60, list(texts(template, "home", "paris"))))),
        member("OnlyPassing", 40, flag()),
        member(
            "IgnoreCheckIDs",
            30,
            list(texts(template, "disk", "load", "DISK", "alive", "_node_maintenance"))),
        member("Near", 25, texts(template, "a", "c", "e", "C", "absent", "_agent", "_ip")),
        member(
            "Tags",
            35,
            list(texts(template, "v1", "V1", "v2", "!v1", "!PRIMARY", "primary", "!", "!!v1"))),
        member(
            "NodeMeta",
            15,
            map(texts(template, "r1", "r2", "R1"), "rack", "rack", "Rack", "consul-x", "a b")),
        member("ServiceMeta", 15, map(texts(template, "blue", "green"), "color", "a b")),
        member("Connect", 6, flag()));
  }

  private static Shape texts(boolean template, String... plain) {
    List<String> usual = new ArrayList<>(List.of(plain));
    if (!template) {
      return mostly(usual, List.of("${name.full}", "${"));
    }
    usual.addAll(List.of(plain));
    usual.addAll(VARIABLES);
    return mostly(usual, ODD_TEXTS);
  }

  /** One value in ten is an odd one, so that most bodies are valid. */
  private static Shape mostly(List<String> usual, List<String> odd) {
    List<String> all = new ArrayList<>(odd);
    while (all.size() < 10 * odd.size()) {
      all.addAll(usual);
    }
    return text(all.toArray(String[]::new));
  }
}
