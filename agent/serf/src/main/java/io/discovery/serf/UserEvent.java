package io.discovery.serf;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.discovery.catalog.registry.Service;
import io.discovery.gossip.FilterExpression;
import io.discovery.gossip.message.Envelope;
import io.discovery.gossip.message.Limits;
import io.discovery.gossip.message.SerfMessage;
import io.discovery.gossip.wire.Envelopes;
import io.discovery.gossip.wire.MalformedMessage;
import io.discovery.gossip.wire.MessageSize;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.UUID;

/**
 * A user event. Consul agents put it into an envelope and send it as a Serf event whose name begins
 * with {@link #PREFIX}; events of plain Serf agents have no envelope.
 *
 * @param id UUID, by which clients recognize events that they have already received
 * @param node regular expression for the names of nodes; empty for all
 * @param service the same for the name or id of a service on the node; Consul matches only ids
 * @param tag the same for the tags of that service
 * @param time of the Lamport clock of events; 0 before it is sent
 */
public record UserEvent(
    String id, String name, byte[] payload, String node, String service, String tag, long time) {
  private static final String PREFIX = "consul:event:";

  /** Prefix of the internal events of Consul agents. */
  private static final String INTERNAL = "consul:";

  /** Creates an event with a random id. */
  public static UserEvent of(String name, byte[] payload, String node, String service, String tag) {
    return new UserEvent(UUID.randomUUID().toString(), name, payload, node, service, tag, 0);
  }

  /** Returns the name of the Serf event. */
  String wireName() {
    return PREFIX + name;
  }

  /** Returns its encoded size, which must not exceed {@link Limits#EVENT_BYTES}, bytes. */
  public int size() {
    return MessageSize.of(new SerfMessage.Event(Long.MAX_VALUE, wireName(), encode(), false));
  }

  /** Returns the payload of the Serf event. */
  byte[] encode() {
    return Envelopes.write(new Envelope(id, name, payload, node, service, tag));
  }

  /**
   * Whether the filters match an agent with that name and these services. Invalid or too complex
   * filters match no agent.
   */
  public boolean appliesTo(String agent, Collection<Service> services) {
    try {
      Pattern ofNode = FilterExpression.compile(node);
      Pattern ofService = FilterExpression.compile(service);
      Pattern ofTag = FilterExpression.compile(tag);
      return ofNode.matcher(agent).find()
          && (service.isEmpty()
              || services.stream()
                  .anyMatch(each ->
                      (ofService.matcher(each.name()).find() || ofService.matcher(each.id()).find())
                          && (tag.isEmpty()
                              || each.tags().stream().anyMatch(one -> ofTag.matcher(one).find()))));
    } catch (PatternSyntaxException | StackOverflowError e) {
      // The error occurs if a repeated part can match the empty string, because the matcher
      // recurses for each repetition.
      return false;
    }
  }

  /** Whether it is an internal event of Consul agents and not one of a user. */
  static boolean isInternal(String wireName) {
    return wireName.startsWith(INTERNAL) && !wireName.startsWith(PREFIX);
  }

  /**
   * Decodes a received event.
   *
   * @throws MalformedMessage if the envelope cannot be read
   */
  static UserEvent decode(String wireName, long time, byte[] content) throws MalformedMessage {
    if (wireName.startsWith(PREFIX)) {
      Envelope envelope = Envelopes.read(content);
      return new UserEvent(
          known(envelope.id()),
          wireName.substring(PREFIX.length()),
          envelope.payload(),
          envelope.node(),
          envelope.service(),
          envelope.tag(),
          time);
    }
    // The id is the same on every agent, so that a client may continue with another agent.
    String id = known(time + wireName + Arrays.hashCode(content));
    return new UserEvent(id, wireName, content, "", "", "", time);
  }

  /** Returns the id if it is a UUID, otherwise a UUID that depends only on the text. */
  private static String known(String id) {
    try {
      return UUID.fromString(id).toString();
    } catch (IllegalArgumentException e) {
      return UUID.nameUUIDFromBytes(id.getBytes(StandardCharsets.UTF_8)).toString();
    }
  }

  /**
   * Returns the index of a list in the HTTP API that ends with this event: both halves of the id
   * combined, as in Consul.
   */
  public long index() {
    UUID uuid = UUID.fromString(id);
    return uuid.getMostSignificantBits() ^ uuid.getLeastSignificantBits();
  }
}
