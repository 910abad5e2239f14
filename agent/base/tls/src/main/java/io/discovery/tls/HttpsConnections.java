package io.discovery.tls;

import io.discovery.os.HostConnections;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import javax.net.ssl.SSLSocketFactory;

/**
 * Opens TLS connections to any address of a host. The server's certificate must contain the
 * requested host name or the name that the user gives: most certificates do not contain 127.0.0.1.
 */
public final class HttpsConnections extends SSLSocketFactory {

  private final SSLSocketFactory factory;
  private final String name;

  private HttpsConnections(SSLSocketFactory factory, String name) {
    this.factory = factory;
    this.name = name;
  }

  /**
   * Reads the certificates and the key.
   *
   * @param given without authorities, those that this host trusts are used
   * @param name required in the server's certificate; empty for the requested host
   */
  public static HttpsConnections open(TlsFiles given, String name) throws IOException {
    TlsFiles files =
        given.authorities().isEmpty()
            ? new TlsFiles(systemAuthorities(), given.certificate(), given.key(), "")
            : given;
    TlsSettings settings =
        new TlsSettings(files, true, false, true, Set.of(), TlsSettings.PROTOCOLS, List.of());
    return new HttpsConnections(Credentials.read(settings).socketFactory(), name);
  }

  /** Uses the certificates of another factory. The JDK reuses connections only for one instance. */
  public static HttpsConnections of(SSLSocketFactory factory) {
    return new HttpsConnections(factory, "");
  }

  private static String systemAuthorities() throws IOException {
    for (Path each : HostAuthorities.DEFAULT_FILES) {
      if (Files.isReadable(each)) {
        return each.toString();
      }
    }
    throw new IOException(
        "Cannot find the system's CA certificates; specify a CA file with"
            + " -ca-file or ca_file.");
  }

  /** The JDK's HTTPS client connects this socket, and then has TLS added to it. */
  @Override
  public Socket createSocket() throws IOException {
    return new AnyAddressSocket();
  }

  @Override
  public Socket createSocket(Socket connected, String host, int port, boolean autoClose)
      throws IOException {
    return factory.createSocket(connected, name.isEmpty() ? host : name, port, autoClose);
  }

  @Override
  public String[] getDefaultCipherSuites() {
    return factory.getDefaultCipherSuites();
  }

  @Override
  public String[] getSupportedCipherSuites() {
    return factory.getSupportedCipherSuites();
  }

  @Override
  public Socket createSocket(String host, int port) throws IOException {
    return createSocket(HostConnections.open(host, port, 0), host, port, true);
  }

  @Override
  public Socket createSocket(InetAddress host, int port) throws IOException {
    return createSocket(host.getHostAddress(), port);
  }

  @Override
  public Socket createSocket(String host, int port, InetAddress local, int localPort)
      throws IOException {
    return createSocket(new Socket(host, port, local, localPort), host, port, true);
  }

  @Override
  public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort)
      throws IOException {
    return createSocket(host.getHostAddress(), port, local, localPort);
  }
}
