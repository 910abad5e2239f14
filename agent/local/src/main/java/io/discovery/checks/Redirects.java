package io.discovery.checks;

/** The line with which the output of an HTTP check says that another host has answered. */
public final class Redirects {
  private static final String NOTE = "Redirected to another host: ";

  private Redirects() {}

  /**
   * Whether a redirect has left both the checked host and this machine. Addresses decide, because a
   * redirect to HTTPS usually has another name for the same machine.
   *
   * @param first the address that has answered the first request
   * @param last that of the last request
   * @param local this end of the last connection
   */
  static boolean leadsElsewhere(String first, String last, String local) {
    return !last.equals(first) && !last.equals(local) && !last.startsWith("127.");
  }

  static String note(String address) {
    return NOTE + address + "\n";
  }

  /**
   * The address in that line; empty without one. The server's text comes later, and is not read.
   */
  public static String hostIn(String output) {
    return output
        .lines()
        .takeWhile(line -> !line.startsWith("HTTP "))
        .filter(line -> line.startsWith(NOTE))
        .map(line -> line.substring(NOTE.length()))
        .findFirst()
        .orElse("");
  }
}
