package io.discovery.doctor;

import io.discovery.document.shell.ShellWords;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The systemd units of the package. The properties are those of org.freedesktop.systemd1(5). */
final class UnitProbe {
  static final String AGENT = "discovery.service";

  private static final String PROPERTIES =
      "--property=LoadState,ActiveState,SubState,UnitFileState,NeedDaemonReload,Result,ExecStart";

  private UnitProbe() {}

  /** The properties of a unit; none if systemd does not run this host. */
  static Map<String, String> show(Machine machine, String unit) throws IOException {
    if (!machine.exists("/run/systemd/system")) {
      return Map.of();
    }
    return Machine.assignments(
        machine
            .run("systemctl", "show", PROPERTIES, unit)
            .orElseThrow(() ->
                new NotExamined(
                    "systemctl is not installed",
                    "install systemctl, or add its directory to PATH")));
  }

  static List<Finding> examine(Machine machine) throws IOException {
    Map<String, String> unit = show(machine, AGENT);
    if (unit.isEmpty()) {
      return List.of(Finding.unused("systemd does not run on this machine"));
    }
    if ("not-found".equals(unit.get("LoadState"))) {
      return List.of(Finding.unused(AGENT + " is not installed"));
    }
    List<Finding> found = new ArrayList<>(agent(unit));
    for (String name : List.of("discovery-puppet", "discovery-tls")) {
      found.addAll(copies(machine, name));
    }
    return found.isEmpty() ? List.of(Finding.ok(AGENT + " is enabled and runs")) : found;
  }

  /**
   * Whether the running agent could not be started again, or no longer gets the files of Puppet
   * that the class has set up. Needs no root.
   */
  static boolean isBroken(Machine machine) throws IOException {
    boolean runsAsUnit =
        machine
            .read("/proc/self/cgroup")
            .orElse("")
            .lines()
            .anyMatch(each -> each.endsWith("/system.slice/" + AGENT));
    Map<String, String> unit = runsAsUnit ? show(machine, AGENT) : Map.of();
    if (unit.isEmpty()) {
      return false;
    }
    return !"loaded".equals(unit.get("LoadState"))
        || (machine.exists(PuppetProbe.SETTINGS) && !copies(machine, "discovery-puppet").isEmpty())
        || (machine.exists(PuppetProbe.CERTNAME) && !copies(machine, "discovery-tls").isEmpty());
  }

  private static List<Finding> agent(Map<String, String> unit) {
    String load = unit.getOrDefault("LoadState", "");
    if (load.equals("masked")) {
      return List.of(Finding.problem(AGENT + " is masked", "run " + systemctl("unmask", AGENT)));
    }
    if (!load.equals("loaded")) {
      return List.of(
          Finding.problem(
              AGENT + " cannot be loaded: " + load,
              "correct the unit or its drop-ins; see " + systemctl("status", AGENT)));
    }
    List<Finding> found = new ArrayList<>();
    if (!List.of("active", "reloading").contains(unit.getOrDefault("ActiveState", ""))) {
      found.add(Finding.problem(state(AGENT, unit), restart(AGENT)));
    }
    if (!"enabled".equals(unit.get("UnitFileState"))) {
      found.add(
          Finding.warning(AGENT + " is not enabled at boot", "run " + systemctl("enable", AGENT)));
    }
    if ("yes".equals(unit.get("NeedDaemonReload"))) {
      found.add(
          Finding.warning(
              "the unit files of " + AGENT + " have changed since systemd read them",
              "run systemctl daemon-reload"));
    }
    return found;
  }

  /** A path unit and its service, which copy files of Puppet for the agent. */
  private static List<Finding> copies(Machine machine, String name) throws IOException {
    Map<String, String> path = show(machine, name + ".path");
    if (!"active".equals(path.get("ActiveState"))) {
      return List.of(
          Finding.warning(
              state(name + ".path", path)
                  + ", so the agent does not notice when Puppet's files change",
              "run " + ShellWords.of("systemctl", "enable", "--now", name + ".path")));
    }
    Map<String, String> service = show(machine, name + ".service");
    return "failed".equals(service.get("ActiveState"))
        ? List.of(Finding.warning(state(name + ".service", service), restart(name + ".service")))
        : List.of();
  }

  private static String state(String name, Map<String, String> unit) {
    return "%s is %s (%s, result %s)"
        .formatted(name, unit.get("ActiveState"), unit.get("SubState"), unit.get("Result"));
  }

  private static String restart(String unit) {
    return "see "
        + ShellWords.of("journalctl", "-e", "-u", unit)
        + ", then run "
        + systemctl("restart", unit);
  }

  private static String systemctl(String verb, String unit) {
    return ShellWords.of("systemctl", verb, unit);
  }
}
