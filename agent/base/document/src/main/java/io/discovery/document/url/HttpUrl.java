package io.discovery.document.url;

import io.discovery.document.secret.Headers;
import io.discovery.document.secret.Redactor;
import io.discovery.document.secret.Secret;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The parts of an http or https URL that a request needs. The fragment is dropped. Only scheme,
 * host and port are printed: the path of a webhook, or a token in the query, is a credential.
 *
 * @param tls whether the scheme is https
 * @param user {@code name:password} with the escapes decoded; empty if the URL has none
 * @param host a name, or an IP address without brackets; an IPv6 address may have a zone
 * @param port from 1 to 65535; the default port of the scheme if the URL has none
 * @param target path and query, as in the request line
 * @param written the whole URL as the user wrote it
 */
public record HttpUrl(
    boolean tls, Secret user, String host, int port, Secret target, Secret written) {
  private static final Pattern SCHEME = Pattern.compile("^(https?)://", Pattern.CASE_INSENSITIVE);

  /** RFC 3986 section 3.1, with the colon after it. */
  private static final Pattern ANY_SCHEME = Pattern.compile("^[A-Za-z][A-Za-z0-9+.-]*:");

  private static final int HTTP_PORT = 80;
  private static final int HTTPS_PORT = 443;
  private static final int HIGHEST_PORT = 65_535;

  /**
   * Parses a URL as curl does. Surrounding spaces are dropped, and other spaces are
   * percent-encoded.
   *
   * @throws URISyntaxException whose reason says what is wrong
   */
  public static HttpUrl of(String written) throws URISyntaxException {
    String text = trimmed(written);
    Matcher scheme = SCHEME.matcher(text);
    if (!scheme.find()) {
      throw Host.invalid("the scheme is neither http:// nor https://");
    }
    boolean tls = scheme.group(1).length() == "https".length();
    int end = end(text, scheme.end(), "/?#");
    String authority = text.substring(scheme.end(), end);
    int at = authority.lastIndexOf('@');
    String place = authority.substring(at + 1);
    // An IPv6 address is in brackets, so a colon after them begins the port.
    int colon = place.indexOf(':', place.indexOf(']') + 1);
    String digits = colon < 0 ? "" : place.substring(colon + 1);
    return new HttpUrl(
        tls,
        at < 0 ? Secret.EMPTY : user(authority.substring(0, at)),
        Host.of(colon < 0 ? place : place.substring(0, colon)),
        digits.isEmpty() ? (tls ? HTTPS_PORT : HTTP_PORT) : port(digits),
        target(text.substring(end)),
        Secret.of(written));
  }

  /** Parses a URL that is known to be valid, as {@link java.net.URI#create} does. */
  public static HttpUrl create(String written) {
    try {
      return of(written);
    } catch (URISyntaxException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  /**
   * Resolves a reference in a response to this URL, such as a {@code Location} header: RFC 3986,
   * section 5.2. The user is kept only for the same {@link #isSameOrigin origin}.
   *
   * @throws URISyntaxException whose reason says what is wrong
   */
  public HttpUrl resolve(String reference) throws URISyntaxException {
    String text = trimmed(reference);
    HttpUrl next;
    if (text.startsWith("//")) {
      next = of(scheme() + ":" + text);
    } else if (ANY_SCHEME.matcher(text).find()) {
      next = of(text);
    } else {
      return withTarget(target(merged(text)));
    }
    return next.user.isEmpty() && isSameOrigin(next) ? withTarget(next.target) : next;
  }

  private HttpUrl withTarget(Secret other) {
    return new HttpUrl(tls, user, host, port, other, Secret.of(origin() + other.reveal()));
  }

  private String merged(String reference) {
    String own = target.reveal();
    int query = own.indexOf('?');
    String path = query < 0 ? own : own.substring(0, query);
    if (reference.startsWith("/")) {
      return reference;
    }
    if (reference.startsWith("?")) {
      return path + reference;
    }
    return reference.isEmpty() || reference.startsWith("#")
        ? own
        : path.substring(0, path.lastIndexOf('/') + 1) + reference;
  }

  /** Whether both URLs have the same scheme, host and port. */
  public boolean isSameOrigin(HttpUrl other) {
    return tls == other.tls && port == other.port && host.equalsIgnoreCase(other.host);
  }

  /** Host and port for the {@code Host} header, without the default port of the scheme. */
  public String authority() {
    String name = authorityHost();
    return port == (tls ? HTTPS_PORT : HTTP_PORT) ? name : name + ":" + port;
  }

  /** The host for the {@code Host} header: an IPv6 address in brackets and without its zone. */
  public String authorityHost() {
    int zone = host.indexOf('%');
    String address = zone < 0 ? host : host.substring(0, zone);
    return address.indexOf(':') < 0 ? address : "[" + address + "]";
  }

  private String scheme() {
    return tls ? "https" : "http";
  }

  /** Scheme, host and port, such as {@code http://localhost:8080}. */
  public String origin() {
    return scheme() + "://" + authority();
  }

  /** The value of the {@code Authorization} header for the user, RFC 7617; empty without one. */
  public Secret authorization() {
    byte[] plain = user.reveal().getBytes(StandardCharsets.UTF_8);
    return user.isEmpty() ? user : Secret.of("Basic " + Base64.getEncoder().encodeToString(plain));
  }

  /** Removes the password, the path and the query from the answer of this URL's server. */
  public Redactor redactor() {
    String login = user.reveal();
    String rest = target.reveal();
    int query = end(rest, 0, "?");
    return Redactor.NONE
        .with(user)
        .with(Secret.of(login.substring(login.indexOf(':') + 1)))
        .with(Headers.of(Map.of("Authorization", List.of(authorization().reveal()))))
        .with(target)
        .with(Secret.of(new String(Escapes.decode(rest), StandardCharsets.UTF_8)))
        .with(Secret.of(rest.substring(0, query)))
        .with(Secret.of(rest.substring(Math.min(query + 1, rest.length()))));
  }

  /**
   * Removes the host from a message if it may be a part of the password, as {@code ss} is in {@code
   * http://user:p@ss/word@db}.
   */
  public String withoutSuspectHost(String message) {
    String text = written.reveal();
    int authorityEnd = end(text, text.indexOf("//") + 2, "/?#");
    boolean suspect = !user.isEmpty() && text.indexOf('@', authorityEnd) >= 0;
    return suspect ? message.replace(host, Secret.HIDDEN) : message;
  }

  /** The origin, and an ellipsis for a path or query. */
  @Override
  public String toString() {
    return scheme()
        + "://"
        + withoutSuspectHost(authority())
        + (target.reveal().equals("/") ? "/" : "/…");
  }

  private static String trimmed(String written) throws URISyntaxException {
    if (written.chars().anyMatch(Character::isISOControl)) {
      throw Host.invalid("it has a control character, such as a line break");
    }
    return written.strip();
  }

  private static int end(String text, int from, String marks) {
    int at = from;
    while (at < text.length() && marks.indexOf(text.charAt(at)) < 0) {
      at++;
    }
    return at;
  }

  private static Secret user(String info) throws URISyntaxException {
    String decoded = new String(Escapes.decode(info), StandardCharsets.UTF_8);
    if (decoded.chars().anyMatch(Character::isISOControl)) {
      throw Host.invalid("the user name or password has a control character");
    }
    return Secret.of(info.indexOf(':') < 0 ? decoded + ":" : decoded);
  }

  private static int port(String digits) throws URISyntaxException {
    // Leading zeros are ignored.
    String plain = digits.replaceFirst("^0+", "");
    if (!plain.matches("[0-9]{1,5}") || Integer.parseInt(plain) > HIGHEST_PORT) {
      throw Host.invalid("the port is not between 1 and " + HIGHEST_PORT);
    }
    return Integer.parseInt(plain);
  }

  /** Path and query of the text after the authority. */
  private static Secret target(String rest) {
    String text = rest.substring(0, end(rest, 0, "#"));
    int query = end(text, 0, "?");
    return Secret.of(Escapes.encode(withoutDots(text.substring(0, query)) + text.substring(query)));
  }

  /** Removes the segments {@code .} and {@code ..}: RFC 3986, section 5.2.4. */
  private static String withoutDots(String path) {
    StringBuilder out = new StringBuilder();
    int at = 0;
    while (at < path.length()) {
      int next = end(path, at + 1, "/");
      String segment = path.substring(at, next);
      boolean last = next == path.length();
      if (segment.equals("/..")) {
        out.setLength(Math.max(0, out.lastIndexOf("/")));
      }
      if (!segment.equals("/..") && !segment.equals("/.")) {
        out.append(segment);
      } else if (last) {
        out.append('/');
      }
      at = next;
    }
    return out.isEmpty() ? "/" : out.toString();
  }
}
