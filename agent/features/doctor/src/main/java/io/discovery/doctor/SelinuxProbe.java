package io.discovery.doctor;

import io.discovery.document.shell.ShellWords;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The mode of SELinux, and its recent denials that concern the agent or the way to its DNS. */
final class SelinuxProbe {
  private static final String LOG = "/var/log/audit/audit.log";
  private static final Duration RECENT = Duration.ofHours(1);
  private static final int MAX_DENIALS = 5;

  /** The time in seconds, the permissions, and the fields of a record. */
  private static final Pattern DENIAL =
      Pattern.compile("audit\\((\\d{1,12})[.:\\d]*\\): avc: +denied +\\{ ([a-z_ ]+) \\} for (.*)");

  /**
   * A file of the package, in the fields {@code comm}, {@code exe}, {@code name} or {@code path}.
   */
  private static final Pattern OWN_FILE =
      Pattern.compile(
          "=\"([^\"]*/)?(discovery(-[a-z]+)?|puppet-state|puppet-certific(ates)?)[/.\"]");

  private SelinuxProbe() {}

  /**
   * Examines it.
   *
   * @param dnsPort only called if SELinux is enforcing
   */
  static List<Finding> examine(Machine machine, Callable<Integer> dnsPort, Instant now)
      throws Exception {
    Optional<String> enforce = machine.read("/sys/fs/selinux/enforce");
    if (enforce.isEmpty()) {
      return List.of(Finding.unused("SELinux is not enabled"));
    }
    if (enforce.get().strip().equals("0")) {
      return List.of(Finding.ok("permissive, so it denies nothing"));
    }
    String port = dnsPort.call().toString();
    List<Finding> denials =
        log(machine)
            .lines()
            .map(DENIAL::matcher)
            .filter(Matcher::find)
            .filter(each -> Long.parseLong(each.group(1)) >= now.minus(RECENT).getEpochSecond())
            .flatMap(each -> finding(each.group(2), each.group(3), port))
            .distinct()
            .limit(MAX_DENIALS)
            .toList();
    return denials.isEmpty()
        ? List.of(
            Finding.ok(
                "SELinux is enforcing; no denial for the agent was found in the last hour (only the"
                    + " end of the audit log was searched)"))
        : denials;
  }

  private static String log(Machine machine) throws IOException {
    return machine
        .read(LOG)
        .orElseThrow(() ->
            new NotExamined(
                "SELinux is enforcing, but its denials cannot be read because "
                    + LOG
                    + " does not exist",
                "search the output of \"journalctl -k\" for denials"));
  }

  /** Shows no path and no argument: the record may be that of any program. */
  private static Stream<Finding> finding(String permissions, String record, String port) {
    Map<String, String> fields = Machine.assignments(record.replace(' ', '\n'));
    if ("1".equals(fields.get("permissive"))) {
      return Stream.of();
    }
    String[] context = fields.getOrDefault("scontext", "").split(":", -1);
    String denied =
        "within the last hour, SELinux has denied \"%s\" access by %s (%s)"
            .formatted(
                permissions,
                fields.getOrDefault("comm", "a program"),
                context.length > 2 ? context[2] : "no type");
    if (port.equals(fields.get("dest"))) {
      String label = ShellWords.of("semanage", "port", "-a", "-t", "dns_port_t", "-p", "tcp", port);
      return Stream.of(
          Finding.problem(denied + " to the agent's DNS port " + port, "run " + label));
    }
    return OWN_FILE.matcher(record).find()
        ? Stream.of(
            Finding.problem(
                denied + " to a file of the agent",
                "run \"semodule -X 200 -i /usr/share/selinux/packages/discovery.cil &&"
                    + " restorecon -R /usr/lib/discovery /usr/libexec/discovery /etc/discovery"
                    + " /var/lib/discovery\"; if the denial recurs, see \"ausearch -m avc -ts"
                    + " recent\""))
        : Stream.of();
  }
}
