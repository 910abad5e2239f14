package io.discovery.tls;

import io.discovery.os.Failures;
import io.netty.channel.Channel;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AttributeKey;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.security.SignatureException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.PKIXReason;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/**
 * TLS on one port, with the certificates that are currently in effect. Any thread, unless stated
 * otherwise.
 */
public final class Tls {
  private static final System.Logger LOG = System.getLogger("io.discovery.tls");

  /** Maximum duration of a handshake, ms. */
  private static final long HANDSHAKE_MILLIS = 10_000;

  /** The same for a client agent, which may have to wait behind all others. */
  private static final long PATIENT_MILLIS = 60_000;

  /** The order in which waiting handshakes begin. */
  public enum Priority {
    /** Those with servers. */
    URGENT,
    /** Those with members. */
    KNOWN,
    OTHER
  }

  private static final AttributeKey<HandshakeQueue.Handshake> HANDSHAKE =
      AttributeKey.valueOf("handshake");

  /** Marks the connections of {@link #secureForAnyName}. */
  private static final AttributeKey<Boolean> ANY_NAME = AttributeKey.valueOf("anyName");

  private static final AttributeKey<Boolean> REFUSED = AttributeKey.valueOf("refusedCertificate");

  private final String port;
  private final TlsSettings settings;
  private final @Nullable RsaSigner signer;
  private final Set<Channel> open = ConcurrentHashMap.newKeySet();
  private final HandshakeQueue handshakes = new HandshakeQueue();
  private volatile Credentials inEffect;

  /** The files as last read, whether their content is in effect or not. Guarded by this. */
  private TlsFiles.Contents lastRead;

  /** The files and the downloaded lists that are in effect. Guarded by this. */
  private TlsFiles.Contents lastValid;

  private RevocationLists downloaded = RevocationLists.NONE;
  private Set<String> furtherNames = Set.of();
  private volatile String revokedDigest;

  Tls(String port, TlsSettings settings, @Nullable RsaSigner signer) throws IOException {
    this.signer = signer;
    this.port = port;
    this.settings = settings;
    lastRead = settings.files().read();
    lastValid = lastRead;
    inEffect = new Credentials(settings, lastRead, downloaded, signer);
    revokedDigest = inEffect.revokedDigest();
  }

  /**
   * Reads the certificates. Blocks.
   *
   * @param port name of the port, for the log
   * @throws IOException with the problem and its remedy
   */
  public static Tls read(String port, TlsSettings settings) throws IOException {
    return new Tls(port, settings, null);
  }

  /**
   * The same for the connections between agents. It signs with the host's OpenSSL, which takes some
   * MiB of memory, unless the property {@code discovery.openssl} is false.
   */
  public static Tls readForAgents(String port, TlsSettings settings) throws IOException {
    boolean off = "false".equals(System.getProperty("discovery.openssl"));
    return new Tls(port, settings, off ? null : new RsaSigner(Libcrypto.NAMES));
  }

  /** Returns the name of this agent's certificate. */
  public String certname() {
    return CertificateNames.principal(inEffect.own().getFirst());
  }

  /** Returns the settings of the port. */
  public TlsSettings settings() {
    return settings;
  }

  /**
   * Adds TLS to an accepted connection, before anything is read from it. Called on its event loop.
   *
   * @param refused called with the reason if the handshake fails; the connection is closed then
   */
  public void answer(Channel channel, Consumer<String> refused) {
    answer(channel, () -> handler(channel, false, Priority.OTHER, HANDSHAKE_MILLIS, refused));
  }

  /** The same for a connection of another agent, which may wait long for its turn. */
  public void answer(Channel channel, Priority priority, Consumer<String> refused) {
    answer(channel, () -> handler(channel, false, priority, PATIENT_MILLIS, refused));
  }

  private void answer(Channel channel, Supplier<SslHandler> handler) {
    if (settings.required()) {
      install(channel, handler.get());
    } else {
      channel
          .pipeline()
          .addFirst(
              new PlainOrTls(() -> {
                SslHandler made = handler.get();
                channel.pipeline().addFirst(channel.attr(HANDSHAKE).get());
                return made;
              }));
    }
  }

  private static void install(Channel channel, SslHandler handler) {
    channel.pipeline().addFirst(channel.attr(HANDSHAKE).get(), handler);
  }

  /** Returns how long the connection's handshake has waited for this agent. */
  public static Duration waited(Channel channel) {
    HandshakeQueue.Handshake handshake = channel.attr(HANDSHAKE).get();
    return handshake == null ? Duration.ZERO : handshake.waited();
  }

  /**
   * Adds TLS to an outgoing connection. Called on its event loop, on which the result completes:
   * with an empty string, or with the reason why the server is not accepted. The connection is
   * closed then.
   *
   * @param patient whether to wait for a server that has many handshakes to do
   */
  public CompletionStage<String> secureOutgoing(Channel channel, boolean patient) {
    CompletableFuture<String> outcome = new CompletableFuture<>();
    SslHandler handler =
        handler(
            channel,
            true,
            Priority.URGENT,
            patient ? PATIENT_MILLIS : HANDSHAKE_MILLIS,
            outcome::complete);
    handler.handshakeFuture().addListener(_ -> outcome.complete(""));
    channel.pipeline().addFirst(handler);
    return outcome;
  }

  /**
   * Adds mutual TLS that accepts every certificate of the authority; the caller then checks {@link
   * #names}. Called on the connection's event loop.
   *
   * @param refused called with the reason if the handshake fails; the connection is closed then
   */
  public void secureForAnyName(Channel channel, boolean client, Consumer<String> refused) {
    channel.attr(ANY_NAME).set(true);
    install(channel, handler(channel, client, Priority.KNOWN, HANDSHAKE_MILLIS, refused));
  }

  /**
   * Returns the names in the peer's certificate that identify it, in lower case; none before the
   * handshake has ended.
   */
  public Set<String> names(Channel channel) {
    X509Certificate[] chain = PeerCertificate.chain(channel);
    if (chain == null) {
      return Set.of();
    }
    return settings.altNames()
        ? CertificateNames.all(chain[0])
        : Set.of(CertificateNames.principal(chain[0]).toLowerCase(Locale.ROOT));
  }

  private SslHandler handler(
      Channel channel,
      boolean client,
      Priority priority,
      long timeoutMillis,
      Consumer<String> refused) {
    Credentials credentials = inEffect;
    SSLEngine engine =
        channel.hasAttr(ANY_NAME)
            ? credentials.engineForAnyName(client)
            : credentials.engine(client ? (InetSocketAddress) channel.remoteAddress() : null);
    HandshakeQueue.Handshake handshake = handshakes.add(channel, priority);
    channel.attr(HANDSHAKE).set(handshake);
    SslHandler handler = new SslHandler(engine, false, handshake);
    handler.setHandshakeTimeoutMillis(timeoutMillis);
    open.add(channel);
    channel.closeFuture().addListener(_ -> open.remove(channel));
    handler
        .handshakeFuture()
        .addListener(done -> {
          if (!done.isSuccess()) {
            if (isOfCertificate(done.cause())) {
              channel.attr(REFUSED).set(true);
            }
            refused.accept(reason(done.cause()));
          } else if (credentials != inEffect || PeerCertificate.hasExpired(channel)) {
            // The certificates were replaced during the handshake, or it resumed a session.
            verifyAgain(channel);
          }
        });
    return handler;
  }

  /** Returns whether a handshake has failed because this side refuses the peer's certificate. */
  public static boolean hasRefusedCertificate(Channel channel) {
    return channel.hasAttr(REFUSED);
  }

  private static boolean isOfCertificate(@Nullable Throwable failure) {
    return failure != null
        && (failure instanceof CertificateException || isOfCertificate(failure.getCause()));
  }

  /** Describes a failed handshake for operators. */
  private static String reason(Throwable failure) {
    Throwable root = Failures.rootCause(failure);
    return switch (root) {
      case NotSslRecordException _ ->
          "the peer does not speak TLS, which this port requires; configure certificates and"
              + " verify_outgoing on the peer";
      case CertPathBuilderException _, SignatureException _ ->
          "the peer's certificate was not issued by an authority in ca_file";
      // An authority has the name of the issuer, but another key.
      case CertPathValidatorException path when path.getReason() == PKIXReason.NO_TRUST_ANCHOR ->
          "the peer's certificate was not issued by an authority in ca_file";
      case CertificateExpiredException _ ->
          "the peer's certificate has expired (" + root.getMessage() + "); renew it";
      case CertificateNotYetValidException _ ->
          "the peer's certificate is not valid yet ("
              + root.getMessage()
              + "); compare the clocks of both machines";
      case ClosedChannelException _ -> "the peer closed the connection during the TLS handshake";
      default -> String.valueOf(root.getMessage());
    };
  }

  /**
   * Returns whether the peer's certificate is that of a server, which has one of the expected
   * names. Called on the connection's event loop, once something was read from the connection.
   */
  public boolean namesServer(Channel channel) {
    X509Certificate[] chain = PeerCertificate.chain(channel);
    return chain != null && inEffect.isExpected(chain[0]);
  }

  /**
   * Puts the content of the files in effect unless it was read before. Takes a moment.
   *
   * @return whether the content is new
   * @throws IOException if the content is incomplete; the previous certificates stay in effect then
   */
  synchronized boolean renew(TlsFiles.Contents now) throws IOException {
    if (now.equals(lastRead)) {
      return false;
    }
    lastRead = now;
    use(now, downloaded);
    return true;
  }

  /** Puts downloaded lists in effect, in addition to those in the file. Takes a moment. */
  synchronized void revoke(RevocationLists lists) throws IOException {
    use(lastValid, lists);
  }

  /** Accepts servers with these names, in addition to those of the settings. Takes a moment. */
  public synchronized void acceptServers(Set<String> names) throws IOException {
    if (!names.isEmpty()) {
      furtherNames = Set.copyOf(names);
      use(lastValid, downloaded);
    }
  }

  private void use(TlsFiles.Contents files, RevocationLists lists) throws IOException {
    Credentials before = inEffect;
    inEffect = new Credentials(settings.withFurtherNames(furtherNames), files, lists, signer);
    lastValid = files;
    downloaded = lists;
    open.stream().filter(each -> !hasOnlyExpired(each, before)).forEach(this::verifyAgain);
    revokedDigest = inEffect.revokedDigest();
  }

  /** Returns when the own certificate, its authorities and their revocation lists end. */
  public List<Expiry> expiries() {
    return inEffect.expiries();
  }

  Credentials inEffect() {
    return inEffect;
  }

  /**
   * Returns a digest of the revoked certificates. It changes when their connections have been
   * closed.
   */
  public String revokedDigest() {
    return revokedDigest;
  }

  /** Returns a description for the log. */
  @Override
  public String toString() {
    return "port=" + port + " " + inEffect;
  }

  /**
   * An open connection outlasts its certificate. Otherwise the next change of a list would stop the
   * cluster.
   */
  private boolean hasOnlyExpired(Channel channel, Credentials before) {
    X509Certificate[] chain = PeerCertificate.chain(channel);
    return chain != null
        && PeerCertificate.hasExpired(channel)
        && inEffect.stillTrusts(chain, before);
  }

  /** Closes the connection if its certificate would be refused now. */
  private void verifyAgain(Channel channel) {
    SslHandler handler = channel.pipeline().get(SslHandler.class);
    X509Certificate[] chain = PeerCertificate.chain(channel);
    if (handler == null || chain == null) {
      return;
    }
    SSLEngine engine = handler.engine();
    try {
      inEffect.verify(chain, engine.getUseClientMode(), channel.hasAttr(ANY_NAME));
    } catch (CertificateException e) {
      LOG.log(
          System.Logger.Level.WARNING,
          "connection closed port=%s peer=%s: %s"
              .formatted(port, channel.remoteAddress(), reason(e)));
      var _ = channel.close();
    }
  }
}
