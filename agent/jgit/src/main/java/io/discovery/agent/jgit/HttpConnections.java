package io.discovery.agent.jgit;

import io.discovery.agent.tls.HostAuthorities;
import java.io.IOException;
import java.net.Proxy;
import java.net.URL;
import java.security.GeneralSecurityException;
import javax.net.ssl.TrustManager;
import org.eclipse.jgit.transport.http.HttpConnection;
import org.eclipse.jgit.transport.http.HttpConnectionFactory;
import org.eclipse.jgit.transport.http.JDKHttpConnectionFactory;
import org.jspecify.annotations.Nullable;

/** Connections that trust the certificate authorities of this machine, as the program git does. */
final class HttpConnections implements HttpConnectionFactory {
  private static final TrustManager AUTHORITIES = HostAuthorities.of(System.getenv());

  @Override
  public HttpConnection create(URL url) throws IOException {
    return create(url, null);
  }

  @Override
  public HttpConnection create(URL url, @Nullable Proxy proxy) throws IOException {
    HttpConnection connection = new JDKHttpConnectionFactory().create(url, proxy);
    if (url.getProtocol().equals("https")) {
      try {
        connection.configure(null, new TrustManager[] {AUTHORITIES}, null);
      } catch (GeneralSecurityException e) {
        throw new IOException("TLS is not available", e);
      }
    }
    return connection;
  }
}
