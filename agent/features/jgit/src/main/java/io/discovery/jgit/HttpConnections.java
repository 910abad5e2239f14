package io.discovery.jgit;

import io.discovery.document.secret.Secret;
import io.discovery.document.url.HttpUrl;
import io.discovery.os.HostConnections;
import io.discovery.os.OutgoingProxy;
import io.discovery.tls.HostAuthorities;
import io.discovery.tls.HttpsConnections;
import java.io.IOException;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.eclipse.jgit.transport.http.HttpConnection;
import org.eclipse.jgit.transport.http.HttpConnectionFactory;
import org.eclipse.jgit.transport.http.JDKHttpConnection;
import org.eclipse.jgit.util.HttpSupport;
import org.jspecify.annotations.Nullable;

/**
 * The connections of one fetch. They trust the certificate authorities of this machine, as the
 * program git does, and send credentials only to the server of the first one. JGit itself would
 * give them to every server that a redirect leads to.
 */
final class HttpConnections implements HttpConnectionFactory {
  private static final TrustManager AUTHORITIES = HostAuthorities.of(System.getenv());

  private @Nullable URL first;
  private String deniedOrigin = "";
  private String usedProxy = "";

  @Override
  public HttpConnection create(URL url) throws IOException {
    return create(url, null);
  }

  @Override
  public HttpConnection create(URL url, @Nullable Proxy proxy) throws IOException {
    if (first == null) {
      first = url;
    }
    // JGit opens the URL itself, and lets nobody else configure the JDK's connection.
    @SuppressWarnings("deprecation") // URL.of needs a URI, which refuses paths that JGit accepts
    URL ours = new URL(null, url.toString(), new Opener(url));
    return new Connection(
        ours, proxy == null ? Proxy.NO_PROXY : proxy, mayGetCredentials(first, url));
  }

  /** Opens a URL at any address of its host. */
  private final class Opener extends URLStreamHandler {
    private final URL url;

    Opener(URL url) {
      this.url = url;
    }

    @Override
    protected URLConnection openConnection(URL same) throws IOException {
      return openConnection(same, Proxy.NO_PROXY);
    }

    @Override
    protected URLConnection openConnection(URL same, Proxy proxy) throws IOException {
      boolean tls = url.getProtocol().equals("https");
      // A proxy of the runtime's options comes first.
      boolean direct = proxy.type() == Proxy.Type.DIRECT;
      HttpUrl via = direct ? OutgoingProxy.OF_THIS_PROCESS.to(tls, url.getHost()) : null;
      if (!tls && direct && via == null) {
        InetSocketAddress address =
            HostConnections.reachable(url.getHost(), port(url), Fetcher.TIMEOUT_MILLIS);
        return url.openConnection(HostConnections.httpRoute(url.getHost(), address));
      }
      URLConnection connection = via == null ? url.openConnection(proxy) : through(via, tls);
      if (connection instanceof HttpsURLConnection secure) {
        try {
          SSLContext context = SSLContext.getInstance("TLS");
          context.init(null, new TrustManager[] {AUTHORITIES}, null);
          secure.setSSLSocketFactory(HttpsConnections.of(context.getSocketFactory()));
        } catch (GeneralSecurityException e) {
          throw new IOException("TLS is not available", e);
        }
      }
      return connection;
    }

    private URLConnection through(HttpUrl via, boolean tls) throws IOException {
      usedProxy = via.origin();
      InetSocketAddress address =
          HostConnections.reachable(via.host(), via.port(), Fetcher.TIMEOUT_MILLIS);
      HttpURLConnection connection =
          (HttpURLConnection) url.openConnection(new Proxy(Proxy.Type.HTTP, address));
      if (tls && !via.user().isEmpty()) {
        connection.setAuthenticator(new TunnelLogin(via.user()));
      } else if (!via.user().isEmpty()) {
        connection.setRequestProperty("Proxy-Authorization", via.authorization().reveal());
      }
      return connection;
    }
  }

  /** The JDK takes the login for a tunnel only from here, and would repeat a wrong one 20 times. */
  private static final class TunnelLogin extends Authenticator {
    private final Secret user;
    private boolean given;

    TunnelLogin(Secret user) {
      this.user = user;
    }

    @Override
    protected @Nullable PasswordAuthentication getPasswordAuthentication() {
      if (given || getRequestorType() != RequestorType.PROXY) {
        return null;
      }
      given = true;
      String[] login = user.reveal().split(":", 2);
      return new PasswordAuthentication(login[0], login[1].toCharArray());
    }
  }

  /** Scheme, host and port of the site's proxy; empty if no connection has used it. */
  String usedProxy() {
    return usedProxy;
  }

  /** Scheme, host and port of another server that asked for credentials; empty if none did. */
  String deniedOrigin() {
    return deniedOrigin;
  }

  /** The same origin, or the same host after a redirect from port 80 to HTTPS on port 443. */
  static boolean mayGetCredentials(URL source, URL url) {
    boolean same = source.getProtocol().equals(url.getProtocol()) && port(source) == port(url);
    boolean upgraded =
        url.getProtocol().equals("https")
            && port(source) == source.getDefaultPort()
            && port(url) == url.getDefaultPort();
    return source.getHost().equalsIgnoreCase(url.getHost()) && (same || upgraded);
  }

  private static int port(URL url) {
    return url.getPort() < 0 ? url.getDefaultPort() : url.getPort();
  }

  private final class Connection extends JDKHttpConnection {
    private final boolean getsCredentials;

    Connection(URL url, Proxy proxy, boolean getsCredentials) throws IOException {
      super(url, proxy);
      this.getsCredentials = getsCredentials;
    }

    /** JGit sees only the first challenge of each header. */
    @Override
    public Map<String, List<String>> getHeaderFields() {
      Map<String, List<String>> headers = new HashMap<>(super.getHeaderFields());
      headers.replaceAll((name, values) ->
          HttpSupport.HDR_WWW_AUTHENTICATE.equalsIgnoreCase(name)
              ? values.stream().flatMap(each -> Challenges.in(each).stream()).toList()
              : values);
      return headers;
    }

    @Override
    public void setRequestProperty(String name, String value) {
      if (getsCredentials || !name.equalsIgnoreCase(HttpSupport.HDR_AUTHORIZATION)) {
        super.setRequestProperty(name, value);
      } else {
        URL url = getURL();
        deniedOrigin = url.getProtocol() + "://" + url.getHost() + ":" + port(url);
      }
    }
  }
}
