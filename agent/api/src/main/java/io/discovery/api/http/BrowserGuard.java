package io.discovery.api.http;

import io.discovery.backend.access.AccessControl;
import io.discovery.document.LogText;
import io.netty.util.NetUtil;
import io.vertx.core.http.HttpHeaders;
import java.util.HashSet;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;

/**
 * Keeps web pages from using the permissions of the machine that their browser runs on. A page can
 * send a write to another site, which the header {@code Origin} shows. It can also point its own
 * name at this agent and then read (DNS rebinding), which the header {@code Host} shows. Belongs to
 * one event loop.
 */
public final class BrowserGuard {
  /** Longest value of a header in a message, characters: that of a DNS name with a port. */
  private static final int MAX_SHOWN = 260;

  private final AccessControl access;
  private final Set<String> names;

  /** Nearly all requests have the same value. */
  private String lastAllowed = "";

  /**
   * @param ownNames names of this agent, in lower case; {@code *.} stands for all names of a domain
   */
  public BrowserGuard(AccessControl access, Set<String> ownNames) {
    this.access = access;
    names = new HashSet<>(ownNames);
    names.addAll(access.config().allowedHosts());
  }

  /** Refuses a request that may come from a page of another site. */
  void check(Request request) {
    ClientConnection connection = request.connection();
    if (connection == null) {
      return;
    }
    String host = Objects.requireNonNullElse(request.getHeader(HttpHeaders.HOST), "");
    if (!host.equals(lastAllowed) && connection.isPlainTcp()) {
      if (isOwnName(host)) {
        lastAllowed = host;
      } else {
        refuse(request, "Host", host, "access.allowed_hosts");
      }
    }
    String origin = request.method().equals("GET") ? null : request.getHeader(HttpHeaders.ORIGIN);
    if (origin != null
        && !origin.equalsIgnoreCase("http://" + host)
        && !origin.equalsIgnoreCase("https://" + host)
        && !access.config().allowedOrigins().contains(origin.toLowerCase(Locale.ROOT))) {
      refuse(request, "Origin", origin, "access.allowed_origins");
    }
  }

  /** Whether the value of a header {@code Host} names this agent. */
  public boolean isOwnName(String authority) {
    int colon = authority.indexOf(':');
    String name = (colon < 0 ? authority : authority.substring(0, colon)).toLowerCase(Locale.ROOT);
    name = name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
    // No public DNS zone has an address, or a name without a dot; an IPv6 address has none before
    // its first colon.
    if (name.indexOf('.') < 0
        || NetUtil.isValidIpV4Address(name)
        || names.contains(name)
        || names.contains("*")) {
      return true;
    }
    for (int dot = name.indexOf('.'); dot >= 0; dot = name.indexOf('.', dot + 1)) {
      if (names.contains("*" + name.substring(dot))) {
        return true;
      }
    }
    return false;
  }

  private void refuse(Request request, String header, String value, String key) {
    String remedy =
        "if the value of the %s header (%s) is legitimate, add it to %s"
            .formatted(
                header,
                LogText.value(value.substring(0, Math.min(value.length(), MAX_SHOWN))),
                key);
    if (!access.tolerates(
        request.caller().toString(), "header:" + header.toLowerCase(Locale.ROOT), remedy)) {
      throw HttpProblem.denied(
          "the request appears to come from a web page of another site; " + remedy);
    }
  }
}
