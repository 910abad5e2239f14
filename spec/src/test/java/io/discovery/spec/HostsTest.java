package io.discovery.spec;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The table of hosts in {@code docs/install.md}, the modules' metadata, and the catalogs. */
class HostsTest {
  private static final String RESOLVERS = "discovery_resolvers";
  private static final String BIND = "class { 'discovery::forwarder': resolver => 'bind' }";

  /** The names of the fact {@code os.name} that differ from those of the table. */
  private static final Map<String, String> NAMES = Map.of("RHEL", "RedHat", "Rocky Linux", "Rocky");

  /** Returns the hosts of the table that are run or compiled, such as {@code Rocky 9}. */
  private static Set<String> supported() {
    String page = SpecPaths.read(SpecPaths.MODULE.resolveSibling("docs/install.md"));
    Set<String> hosts = new TreeSet<>();
    List<String> rows =
        page.lines()
            .dropWhile(line -> !line.startsWith("| system | releases | status |"))
            .takeWhile(line -> line.startsWith("|"))
            .skip(2)
            .toList();
    for (String row : rows) {
      String[] cells = row.split(" ?\\| ?", -1);
      assertTrue(Set.of("run", "catalog compiled", "not tested").contains(cells[3]), row);
      for (String name : cells[3].equals("not tested") ? new String[0] : cells[1].split(", ", -1)) {
        for (String release : cells[2].split(", ", -1)) {
          hosts.add(NAMES.getOrDefault(name, name) + " " + release);
        }
      }
    }
    return hosts;
  }

  @Test
  void eachModuleDeclaresTheHostsThatAreRunOrCompiled() {
    for (Path module : List.of(SpecPaths.MODULE, SpecPaths.HIERA, SpecPaths.FACTS)) {
      Path file = module.resolve("metadata.json");
      Map<?, ?> metadata = (Map<?, ?>) requireNonNull(Json.read(SpecPaths.read(file)));
      Set<String> declared = new TreeSet<>();
      for (Object each : (List<?>) requireNonNull(metadata.get("operatingsystem_support"))) {
        Map<?, ?> system = (Map<?, ?>) each;
        for (Object release : (List<?>) requireNonNull(system.get("operatingsystemrelease"))) {
          declared.add(system.get("operatingsystem") + " " + release);
        }
      }
      assertEquals(supported(), declared, file.toString());
    }
  }

  @ParameterizedTest
  @MethodSource("supported")
  void theCatalogHasThePathsOfTheHost(String host) {
    boolean debian = host.startsWith("Debian") || host.startsWith("Ubuntu");
    Map<String, Object> facts = Host.facts(host);
    // One catalog has the files of all resolvers: it adds those of one, and removes the others.
    facts.put(
        RESOLVERS,
        Map.of(
            "active", List.of("bind"),
            "forwarding", List.of("dnsmasq", "networkmanager", "unbound")));
    Catalog catalog =
        Puppet.of(PuppetVersion.oldest())
            .catalog(
                """
                class { 'discovery': %s }
                include discovery::forwarder
                discovery::check { 'disk': args => [lookup('discovery::nagios_plugins')], interval => 1 }
                """
                    .formatted(Host.REPOSITORY),
                facts);
    for (String path :
        List.of(
            debian
                ? "/etc/apt/sources.list.d/discovery.sources"
                : "/etc/yum.repos.d/discovery.repo",
            debian ? "/etc/bind/discovery.zones" : "/etc/named/discovery.zones",
            "/etc/unbound/" + (debian ? "unbound.conf.d" : "conf.d") + "/discovery.conf",
            "/etc/dnsmasq.d/discovery.conf",
            "/etc/NetworkManager/dnsmasq.d/discovery.conf")) {
      assertTrue(catalog.titles("File").contains(path), path);
    }
    String edit = catalog.resource("Exec", "discovery: bind includes the forwarding").toString();
    assertTrue(edit.contains(debian ? "/etc/bind/named.conf.options" : "/etc/named.conf"), edit);
    String check = catalog.content("/etc/discovery/puppet.d/check_disk.json");
    assertTrue(check.contains((debian ? "/usr/lib" : "/usr/lib64") + "/nagios/plugins"), check);
  }

  @ParameterizedTest
  @CsvSource({
    "Rocky 8,, false",
    "Rocky 8, 9.11.36, false",
    "Rocky 8, 9.16.23, true",
    "Rocky 9,, true"
  })
  void bindGetsValidateExceptOnlyIfItKnowsIt(String host, @Nullable String version, boolean knows) {
    Map<String, Object> facts = Host.facts(host);
    facts.put(RESOLVERS, version == null ? Map.of() : Map.of("bind", version));
    Outcome.Compiled compiled = Puppet.any().compile(BIND, facts);
    String options = compiled.catalog().content("/etc/named/discovery.options");
    assertEquals(knows, options.contains("validate-except"), options);
    assertEquals(!knows, compiled.warnings().toString().contains("install BIND 9.16"));
  }

  @Test
  void anOldBindThatDoesNotValidateCausesNoWarning() {
    Map<String, Object> facts = Host.facts("Rocky 8");
    facts.put(RESOLVERS, Map.of("bind", "9.11.36", "bind_validates", false));
    assertEquals(List.of(), Puppet.any().compile(BIND, facts).warnings());
  }

  @Test
  void networkManagerRestartsOnlyItsDnsmasq() {
    Map<String, Object> facts = Host.facts("AlmaLinux 9");
    facts.put(RESOLVERS, Map.of("active", List.of("networkmanager")));
    Catalog catalog = Puppet.any().catalog("include discovery::forwarder", facts);
    String file = catalog.content("/etc/NetworkManager/dnsmasq.d/discovery.conf");
    assertTrue(file.contains("server=/discovery/127.0.0.1#8600\n"), file);
    String reload =
        catalog.resource("Exec", "discovery: networkmanager reads its forwarding").toString();
    assertTrue(reload.contains("nmcli general reload dns-full"), reload);
    assertFalse(reload.contains("restart"), reload);
    String check = catalog.content("/etc/discovery/puppet.d/service_discovery-resolver.json");
    assertTrue(check.contains("\"unit\": \"NetworkManager\""), check);
  }
}
