package io.discovery.dns;

import io.discovery.catalog.Topic;
import io.discovery.dns.wire.Query;
import io.discovery.dns.wire.ResponseCode;
import io.discovery.dns.wire.WireName;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Answers DNS queries from a catalog (RFC 1035, 2181, 2308, 2782, 6891).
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

  static final int OPT_LENGTH = 11;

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
   * @return how many bytes were written to {@code out}; 0: the message gets no answer; {@link
   *     #DEFERRED}: data is missing; {@link #FOREIGN}: the query must be forwarded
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
    switch (query.read(length)) {
      case NO_QUERY -> {
        return 0;
      }
      case MALFORMED -> refuse(message, ResponseCode.FORMERR);
      case UNKNOWN_OPERATION -> refuse(message, ResponseCode.NOTIMP);
      case UNKNOWN_EDNS -> {
        message.begin(query, longest(transport));
        complete(message, ResponseCode.BADVERS);
      }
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

  /**
   * Writes a server failure as the answer to a query, so that the client tries another server.
   *
   * @return as {@link #respond}
   */
  public int fail(ByteBuffer in, ByteBuffer out, Transport transport) {
    int length = in.remaining();
    in.get(query.bytes(), 0, length);
    if (query.read(length) != Query.ParseResult.QUESTION) {
      return 0;
    }
    Message message = transport == Transport.UDP ? datagram : stream();
    message.begin(query, longest(transport));
    complete(message, ResponseCode.SERVFAIL);
    out.put(message.bytes, 0, message.end);
    return message.end;
  }

  private Message stream() {
    Message message = streamed;
    if (message == null) {
      message = new Message(MAX_TCP, forwards);
      streamed = message;
    }
    return message;
  }

  /** Writes only a header, because the rest of the query is damaged or not supported. */
  private void refuse(Message message, int code) {
    message.beginWithoutQuestion(Query.HEADER);
    message.finish(query, code, false, false);
  }

  /** Returns 0, or the value that {@link #respond} returns instead of a length. */
  private int answer(
      Message message,
      RegistrySource source,
      Transport transport,
      long seed,
      @Nullable InetAddress client) {
    int reserved = query.edns() ? OPT_LENGTH : 0;
    message.begin(query, longest(transport) - reserved);
    int questionClass = query.questionClass();
    if (questionClass != CLASS_IN && questionClass != CLASS_ANY) {
      complete(message, ResponseCode.REFUSED);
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
    answer.writeTo(message, ZoneAnswers.serial(answer.registry()), seed);
    // A client cannot retry with a longer message than a stream's, and resolvers reject truncated
    // streams. So a service that is too large is answered with a random part of its instances.
    if (transport == Transport.TCP) {
      message.truncated = false;
    }
    complete(message, answer.code());
    return 0;
  }

  private @Nullable EncodedAnswer encode(RegistrySource source, @Nullable InetAddress client) {
    WireName name = WireName.copyOf(query.foldedName(), 0, query.nameLength());
    Lookup lookup = new Lookup(source, client);
    Answer answer = resolver.answer(name, query.type(), lookup);
    awaited = lookup.missing();
    awaitedIsDispensable = lookup.isDispensable();
    return awaited == null ? EncodedAnswer.of(answer, name, lookup) : null;
  }

  private void complete(Message message, int code) {
    if (query.edns()) {
      message.appendOpt(query, code);
    }
    boolean authoritative = code == ResponseCode.NOERROR || code == ResponseCode.NXDOMAIN;
    message.finish(query, code, authoritative, true);
  }

  private int longest(Transport transport) {
    return switch (transport) {
      case TCP -> MAX_TCP;
      case UDP -> query.edns() ? Math.clamp(query.ednsSize(), MIN_UDP, MAX_UDP) : MIN_UDP;
    };
  }
}
