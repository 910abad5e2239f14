package io.discovery.doctor;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Whether the units of the package copy from the directories that Puppet uses. A host that has
 * moved to other Puppet packages keeps the old directories, with an old certificate.
 */
final class PuppetProbe {
  /** The class writes Puppet's directories into it. Without it, the units try all layouts. */
  static final String SETTINGS = "/etc/default/discovery-puppet";

  static final String CERTNAME = "/etc/discovery/tls/certname";

  private static final String COPY = "/etc/discovery/tls/cert.pem";

  /** The directories of one kind of packages. */
  private record Layout(String name, List<String> ssl, List<String> state) {
    List<String> all() {
      return Stream.concat(ssl.stream(), state.stream()).toList();
    }
  }

  /** The same as in the scripts puppet-certificates and puppet-state. */
  private static final List<Layout> LAYOUTS =
      List.of(
          new Layout(
              "the all-in-one layout",
              List.of("/etc/puppetlabs/puppet/ssl"),
              List.of("/opt/puppetlabs/puppet/public", "/opt/puppetlabs/puppet/cache/state")),
          new Layout(
              "Debian's layout",
              List.of("/var/lib/puppet/ssl"),
              List.of("/var/cache/puppet/public", "/var/cache/puppet/state")));

  private record Used(Layout layout, Instant last) {}

  private final Machine machine;

  private PuppetProbe(Machine machine) {
    this.machine = machine;
  }

  static List<Finding> examine(Machine machine) throws IOException {
    PuppetProbe probe = new PuppetProbe(machine);
    List<Used> used = new ArrayList<>();
    for (Layout layout : LAYOUTS) {
      probe.lastUse(layout).ifPresent(last -> used.add(new Used(layout, last)));
    }
    used.sort((one, other) -> other.last().compareTo(one.last()));
    Map<String, String> settings = machine.variables(SETTINGS);
    Layout named =
        new Layout(
            SETTINGS,
            words(settings, "DISCOVERY_PUPPET_SSL"),
            words(settings, "DISCOVERY_PUPPET_DIRS"));
    return List.of(named.all().isEmpty() ? probe.unnamed(used) : probe.named(named, used));
  }

  private static List<String> words(Map<String, String> settings, String name) {
    return Stream.of(settings.getOrDefault(name, "").split("\\s+", -1))
        .filter(each -> !each.isEmpty())
        .toList();
  }

  private Finding unnamed(List<Used> used) throws IOException {
    if (used.isEmpty()) {
      return Finding.unused(
          "Puppet has no certificate and no record of a run in its usual directories");
    }
    Layout current = used.getFirst().layout();
    Finding result = Finding.ok("Puppet uses " + current.name());
    if (used.size() > 1) {
      result =
          Finding.warning(
              "Puppet uses %s, but %s still exist from %s; discovery may read an outdated certificate or Puppet lock file from these leftover directories"
                  .formatted(
                      current.name(),
                      existing(used.getLast().layout()),
                      used.getLast().layout().name()),
              "remove the leftover directories, or apply the Puppet class \"discovery\", which"
                  + " configures the right directories");
    }
    return outdatedCopy(current).orElse(result);
  }

  private Finding named(Layout named, List<Used> used) throws IOException {
    String remedy = "run Puppet with the class \"discovery\", or correct " + SETTINGS;
    for (List<String> directories : List.of(named.ssl(), named.state())) {
      if (!directories.isEmpty() && existing(new Layout("", directories, List.of())).isEmpty()) {
        return Finding.problem(
            SETTINGS
                + " refers to "
                + String.join(", ", directories)
                + ", which Puppet has not created",
            remedy);
      }
    }
    Instant known = max(lastUse(named), machine.modified(SETTINGS)).orElse(Instant.MIN);
    String text = "discovery's systemd units read " + existing(named);
    for (Used other : used) {
      if (other.layout().all().stream().noneMatch(named.all()::contains)) {
        if (other.last().isAfter(known)) {
          return Finding.problem(
              "%s is out of date: it refers to %s; Puppet has since used %s"
                  .formatted(SETTINGS, existing(named), existing(other.layout())),
              remedy);
        }
        text += "; they ignore these leftover directories: " + existing(other.layout());
      }
    }
    return outdatedCopy(named).orElse(Finding.ok(text));
  }

  /** The agent's copy must be one of Puppet's certificates. */
  private Optional<Finding> outdatedCopy(Layout layout) throws IOException {
    // The class writes that file. Without it, the directory may hold certificates of any origin.
    Optional<String> certname = machine.read(CERTNAME).map(String::strip);
    if (certname.isEmpty() || !certname.get().matches("[\\w.-]+")) {
      return Optional.empty();
    }
    for (String ssl : layout.ssl()) {
      String original = ssl + "/certs/" + certname.get() + ".pem";
      Optional<String> content = machine.read(original);
      if (content.isPresent() && !content.equals(machine.read(COPY))) {
        return Optional.of(
            Finding.problem(
                COPY + " is not a copy of Puppet's certificate " + original,
                "run \"systemctl restart discovery-tls.service\", and see that unit's log"));
      }
    }
    return Optional.empty();
  }

  /** When Puppet last wrote a certificate, a revocation list or a summary; empty for never. */
  private Optional<Instant> lastUse(Layout layout) throws IOException {
    Optional<Instant> last = Optional.empty();
    for (String ssl : layout.ssl()) {
      last =
          max(
              last,
              max(machine.modified(ssl + "/crl.pem"), machine.modified(ssl + "/certs/ca.pem")));
    }
    for (String state : layout.state()) {
      last = max(last, machine.modified(state + "/last_run_summary.yaml"));
    }
    return last;
  }

  private static Optional<Instant> max(Optional<Instant> one, Optional<Instant> other) {
    return Stream.concat(one.stream(), other.stream()).max(Instant::compareTo);
  }

  private String existing(Layout layout) throws IOException {
    List<String> found = new ArrayList<>();
    for (String directory : layout.all()) {
      if (machine.exists(directory)) {
        found.add(directory);
      }
    }
    return String.join(", ", found);
  }
}
