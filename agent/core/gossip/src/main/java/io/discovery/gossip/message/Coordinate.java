package io.discovery.gossip.message;

/**
 * A network coordinate: a position in a space whose distances are round trip times. Each {@link
 * Message.Ack} can contain a coordinate.
 *
 * @param vector eight dimensions, seconds
 * @param error estimated relative error of distances; smaller is better
 * @param adjustment is added to each distance, seconds
 * @param height round trip time between the member and the space, seconds
 */
public record Coordinate(double[] vector, double error, double adjustment, double height) {}
