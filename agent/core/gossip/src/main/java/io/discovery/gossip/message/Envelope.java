package io.discovery.gossip.message;

/**
 * The envelope that Consul agents put around a user event. For Serf an event is only a name and
 * some bytes.
 *
 * @param id UUID
 * @param node regular expression for node names; the event is for agents on matching nodes; empty
 *     for all
 * @param service the same for the name of a service on the node
 * @param tag the same for a tag of that service
 */
public record Envelope(
    String id, String name, byte[] payload, String node, String service, String tag) {}
