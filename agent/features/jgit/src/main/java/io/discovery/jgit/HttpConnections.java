package io.discovery.jgit;

import io.discovery.os.HostConnections;
import io.discovery.tls.HostAuthorities;
import io.discovery.tls.HttpsConnections;
import java.io.IOException;
import java.net.InetSocketAddress;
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
  private static final class Opener extends URLStreamHandler {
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
      if (url.getProtocol().equals("http") && proxy.type() == Proxy.Type.DIRECT) {
        InetSocketAddress address =
            HostConnections.reachable(url.getHost(), port(url), Fetcher.TIMEOUT_MILLIS);
        return url.openConnection(HostConnections.httpRoute(url.getHost(), address));
      }
      URLConnection connection = url.openConnection(proxy);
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
      headers.replaceAll(
          (name, values) ->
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
