package io.discovery.dns;

import io.discovery.catalog.Topic;
import io.discovery.dns.wire.Query;
import io.discovery.dns.wire.RecordType;
import io.discovery.dns.wire.ResponseCode;
import io.discovery.dns.wire.WireName;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Answers DNS queries from a catalog (RFC 1035, 2181, 2308, 2782, 6891, 7871).
 *
 * <p>Not safe for use by several threads: each listener has a responder of its own, with its own
 * cache and buffers. The answer to a repeated question is copied without an allocation. No query
 * causes an exception.
 */
public final class DnsResponder {
  /**
   * The longest datagram sent, in bytes. Clients that want to avoid fragmentation ask for less
   * (dig, BIND and unbound ask for the 1232 bytes of the DNS flag day). HAProxy asks for up to this
   * size, and treats servers that are missing in a shorter answer as gone. Longer datagrams would
   * only help an attacker who uses a victim's address as sender.
   */
  public static final int MAX_UDP = 8192;

  /** The longest possible message (RFC 1035 §4.2.2), in bytes. */
  public static final int MAX_TCP = 65_535;

  /** The longest query that is accepted, in bytes; longer ones are dropped. */
  public static final int MAX_QUERY = Query.LONGEST;

  /** Returned instead of a length: the topic {@link #awaited} must be fetched first. */
  public static final int DEFERRED = -1;

  /**
   * Returned instead of a length: the name is outside the zones, and the query must be forwarded.
   */
  public static final int FOREIGN = -2;

  /** Returned instead of a length: the query has a TSIG record, which must be verified first. */
  public static final int SIGNED = -3;

  /** Returned instead of a length: the answer is {@link #partial}. */
  public static final int PARTIAL = -4;

  /** Space for the longest TSIG record in a stream, where a client cannot ask for more, bytes. */
  private static final int SIGNATURE_SPACE = 364;

  /** The length that every client accepts (RFC 1035 §4.2.1), in bytes. */
  private static final int MIN_UDP = 512;

  private static final int CLASS_IN = 1;
  private static final int CLASS_ANY = 255;

  private final CatalogResolver resolver;
  private final AnswerCache cache = new AnswerCache();
  private final Query query = new Query();
  private final boolean forwards;
  private final Message datagram;
  private @Nullable Message streamed;
  private @Nullable Topic awaited;
  private boolean awaitedIsDispensable;
  private @Nullable PartialAnswer partial;

  /** Creates a responder for one listener, which refuses names outside the zones. */
  public DnsResponder(DnsSettings settings) {
    this(settings, false);
  }

  /**
   * Creates a responder for one listener.
   *
   * @param forwards whether queries for names outside the zones are forwarded to other servers
   */
  public DnsResponder(DnsSettings settings, boolean forwards) {
    this.resolver = new CatalogResolver(settings);
    this.forwards = forwards;
    this.datagram = new Message(MAX_UDP, forwards);
  }

  /**
   * Reads a query and writes the answer to it.
   *
   * @param source the current data; answers are cached until the data that they depend on changes
   * @param in the message, without length prefix; read to its end
   * @param out must have space for {@link #MAX_UDP} or {@link #MAX_TCP} bytes
   * @param seed determines the order of records; use a new one for each query
   * @return how many bytes were written to {@code out}; 0: the message gets no answer; or else
   *     {@link #DEFERRED}, {@link #FOREIGN}, {@link #SIGNED} or {@link #PARTIAL}
   */
  public int respond(
      RegistrySource source, ByteBuffer in, ByteBuffer out, Transport transport, long seed) {
    return respond(source, in, out, transport, seed, null);
  }

  /** The same for a known sender, by whose distance a prepared query may sort. */
  public int respond(
      RegistrySource source,
      ByteBuffer in,
      ByteBuffer out,
      Transport transport,
      long seed,
      @Nullable InetAddress client) {
    int length = in.remaining();
    if (length > MAX_QUERY) {
      in.position(in.limit());
      return 0;
    }
    in.get(query.bytes(), 0, length);
    Message message = transport == Transport.UDP ? datagram : stream();
    Query.ParseResult result = query.read(length);
    if (query.signatureAt() > 0) {
      return SIGNED;
    }
    switch (result) {
      case NO_QUERY -> {
        return 0;
      }
      case MALFORMED -> refuse(message, ResponseCode.FORMERR);
      case UNKNOWN_OPERATION -> refuse(message, ResponseCode.NOTIMP);
      case UNKNOWN_EDNS -> refuse(message, ResponseCode.BADVERS);
      case QUESTION -> {
        int noAnswer = answer(message, source, transport, seed, client);
        if (noAnswer != 0) {
          return noAnswer;
        }
      }
    }
    out.put(message.bytes, 0, message.end);
    return message.end;
  }

  /**
   * Whether the query must be forwarded. A client that does not ask for recursion gets a refusal
   * instead (RFC 1035 §4.3.1).
   */
  private boolean isForeign(EncodedAnswer answer) {
    return forwards
        && answer.code() == ResponseCode.REFUSED
        && query.recursionDesired()
        && query.questionClass() == CLASS_IN;
  }

  /** The missing topic that the answer to the last query depends on, or null. */
  public @Nullable Topic awaited() {
    return awaited;
  }

  /**
   * Whether the last query has an answer without {@link #awaited}: if that datacenter is
   * unreachable, or without the address of the client.
   */
  public boolean awaitedIsDispensable() {
    return awaitedIsDispensable;
  }

  /** The answer to the last query, after {@link #PARTIAL}. */
  public PartialAnswer partial() {
    return Objects.requireNonNull(partial);
  }

  /**
   * Returns an answer without records.
   *
   * @param message a query for which {@link #respond} has not returned 0
   * @param code NOERROR: the answer is truncated, so that the client asks again over TCP
   */
  public byte[] withoutRecords(byte[] message, int code) {
    System.arraycopy(message, 0, query.bytes(), 0, message.length);
    query.read(message.length);
    datagram.begin(query, MIN_UDP);
    datagram.truncated = code == ResponseCode.NOERROR;
    complete(datagram, code, false);
    return Arrays.copyOf(datagram.bytes, datagram.end);
  }

  private Message stream() {
    Message message = streamed;
    if (message == null) {
      message = new Message(MAX_TCP, forwards);
      streamed = message;
    }
    return message;
  }

  /** Writes an error, with the question and the OPT record as far as the query has them. */
  private void refuse(Message message, int code) {
    message.begin(query, MIN_UDP);
    complete(message, code, false);
  }

  /** Returns 0, or the value that {@link #respond} returns instead of a length. */
  private int answer(
      Message message,
      RegistrySource source,
      Transport transport,
      long seed,
      @Nullable InetAddress client) {
    int longest = transport == Transport.TCP ? MAX_TCP - SIGNATURE_SPACE : longestUdp(query);
    message.begin(query, longest - Message.optLength(query));
    int questionClass = query.questionClass();
    if (questionClass != CLASS_IN && questionClass != CLASS_ANY) {
      refuse(message, ResponseCode.REFUSED);
      return 0;
    }
    EncodedAnswer answer = cache.find(query, source);
    if (answer == null) {
      answer = encode(source, client);
      if (answer == null) {
        return DEFERRED;
      }
      cache.put(query, answer);
    }
    if (isForeign(answer)) {
      return FOREIGN;
    }
    answer.noteServices(source.lookups());
    answer.writeTo(message, answer.serial(), seed);
    boolean lacksAddresses = answer.hasExternalTargets() && !message.truncated;
    // A client cannot retry with a longer message than a stream's, and resolvers reject truncated
    // streams. So a service that is too large is answered with a random part of its instances.
    if (transport == Transport.TCP) {
      message.truncated = false;
    }
    complete(message, answer.code(), answer.readsClient());
    return lacksAddresses ? partial(message, answer, longest) : 0;
  }

  private int partial(Message message, EncodedAnswer answer, int longest) {
    List<WireName> targets = answer.externalTargets();
    if (targets.isEmpty()) {
      return 0;
    }
    partial =
        new PartialAnswer(
            Arrays.copyOf(message.bytes, message.end),
            Message.optLength(query),
            longest,
            query.type(),
            targets,
            answer.externalTtlSeconds());
    return PARTIAL;
  }

  private @Nullable EncodedAnswer encode(RegistrySource source, @Nullable InetAddress client) {
    WireName name = WireName.copyOf(query.foldedName(), 0, query.nameLength());
    InetAddress subnet = client == null ? null : query.subnet();
    Lookup lookup = new Lookup(source, subnet == null ? client : subnet);
    Answer answer = resolver.answer(name, query.type(), lookup);
    awaited = lookup.missing();
    awaitedIsDispensable = lookup.isDispensable();
    if (awaited != null) {
      return null;
    }
    EncodedAnswer encoded = new EncodedAnswer(answer, name, lookup);
    if (forwards && (Question.wantsAddresses(query.type()) || query.type() == RecordType.SRV)) {
      encoded.noteExternalTargets(answer, resolver);
    }
    return encoded;
  }

  private void complete(Message message, int code, boolean forSubnet) {
    if (query.edns()) {
      message.appendOpt(query, code, forSubnet);
    }
    message.finish(query, code, code == ResponseCode.NOERROR || code == ResponseCode.NXDOMAIN);
  }

  /** The longest datagram that answers a query, in bytes. */
  public static int longestUdp(Query query) {
    return query.edns() ? Math.clamp(query.ednsSize(), MIN_UDP, MAX_UDP) : MIN_UDP;
  }
}
