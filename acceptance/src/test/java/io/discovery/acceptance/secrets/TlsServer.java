package io.discovery.acceptance.secrets;

import io.discovery.acceptance.Unchecked;
import io.discovery.rpc.wire.Frame;
import io.discovery.rpc.wire.Hello;
import io.discovery.rpc.wire.TlsOffer;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/** Shows a certificate on the loopback, and notes whether a client has trusted it. */
final class TlsServer implements AutoCloseable {
  /** Of the key stores. */
  static final String PASSWORD = "password";

  /** What a client does once it trusts the server. */
  enum Protocol {
    /** It sends a request. */
    REQUEST,
    /** It only completes the handshake. */
    HANDSHAKE,
    /** It answers the greeting of a mail server. */
    SMTPS,
    /** It greets the mail server again. */
    STARTTLS,
    /** It calls a server of the datacenter {@code dPORT}. */
    DATACENTER
  }

  private final SSLContext context;
  private final Protocol protocol;
  private final ServerSocket listener;
  private volatile boolean ended;
  private volatile boolean trusted;

  TlsServer(SSLContext context, Protocol protocol) {
    this.context = context;
    this.protocol = protocol;
    listener = Unchecked.get(() -> new ServerSocket(0, 0, InetAddress.getLoopbackAddress()));
    Thread.ofVirtual().start(this::accept);
  }

  /** Reads the certificate and the key from a file in the format PKCS #12. */
  static SSLContext context(Path file) throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    try (InputStream in = Files.newInputStream(file)) {
      store.load(in, PASSWORD.toCharArray());
    }
    KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
    keys.init(store, PASSWORD.toCharArray());
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), null, null);
    return context;
  }

  int port() {
    return listener.getLocalPort();
  }

  /** Whether a connection has come as far as the handshake, and has ended. */
  boolean wasTried() {
    return ended;
  }

  boolean wasTrusted() {
    return trusted;
  }

  private void accept() {
    try {
      while (true) {
        Socket client = listener.accept();
        Thread.ofVirtual().start(() -> serve(client));
      }
    } catch (IOException e) {
      // The test has ended.
    }
  }

  private void serve(Socket client) {
    try (client) {
      if (protocol == Protocol.STARTTLS) {
        ask(client, "220 ready");
        ask(client, "250-localhost\r\n250 STARTTLS");
        say(client, "220 go on");
      } else if (protocol == Protocol.DATACENTER) {
        // A marker precedes the first frame.
        client.getInputStream().skipNBytes(1);
        answerHello(client);
      }
      try (SSLSocket tls =
          (SSLSocket) context.getSocketFactory().createSocket(client, null, true)) {
        converse(tls);
      } finally {
        ended = true;
      }
    } catch (IOException e) {
      // The client has refused the certificate, or has gone.
    }
  }

  private void converse(SSLSocket tls) throws IOException {
    tls.setHandshakeApplicationProtocolSelector((_, offered) -> offered.getFirst());
    tls.startHandshake();
    if (protocol == Protocol.DATACENTER) {
      // The hello has no secret, and the dialer compares the name when it has ours.
      answerHello(tls);
      if (!readFrame(tls).hasRefusal()) {
        trusted = true;
      }
      return;
    }
    if (protocol == Protocol.SMTPS) {
      say(tls, "220 ready");
    }
    // Some clients compare the name only after the handshake, but before they send anything.
    if (protocol == Protocol.HANDSHAKE || tls.getInputStream().read(new byte[1 << 14]) > 0) {
      trusted = true;
      // Without an index, Puppet's lookups would refuse the answer as that of another program.
      String head = "HTTP/1.1 404 Not Found\r\nX-Consul-Index: 1\r\n";
      say(tls, head + "Content-Length: 0\r\nConnection: close\r\n");
    }
  }

  private void answerHello(Socket client) throws IOException {
    Hello.Builder hello = readFrame(client).getHello().toBuilder();
    hello.setDatacenter("d" + port()).setTlsOffer(TlsOffer.TLS_OFFER_AVAILABLE);
    byte[] frame = Frame.newBuilder().setHello(hello).build().toByteArray();
    client
        .getOutputStream()
        .write(
            ByteBuffer.allocate(Integer.BYTES + frame.length)
                .putInt(frame.length)
                .put(frame)
                .array());
  }

  private static Frame readFrame(Socket client) throws IOException {
    DataInputStream in = new DataInputStream(client.getInputStream());
    return Frame.parseFrom(in.readNBytes(in.readInt()));
  }

  private static void ask(Socket client, String line) throws IOException {
    say(client, line);
    InputStream in = client.getInputStream();
    for (int c = in.read(); c != '\n'; c = in.read()) {
      if (c < 0) {
        throw new IOException("the client has gone");
      }
    }
  }

  private static void say(Socket client, String line) throws IOException {
    client.getOutputStream().write((line + "\r\n").getBytes(StandardCharsets.US_ASCII));
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
