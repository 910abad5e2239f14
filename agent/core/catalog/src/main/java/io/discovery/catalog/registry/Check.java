package io.discovery.catalog.registry;

import io.discovery.catalog.refusal.ReleasedTexts;
import io.discovery.catalog.values.FeatureLevel;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of one check of a node or of a service instance.
 *
 * @param id unique on its node
 * @param notes free text for operators
 * @param output the latest output of the check
 * @param serviceId id of the instance that it checks, or empty if it checks the whole node
 * @param serviceName name of that instance's service, or empty
 * @param serviceTags tags of that instance
 * @param type kind of the check: {@code script}, {@code http}, {@code tcp}, {@code ttl} or empty
 * @param definitionDigest digest of the definition that created the check, or {@link
 *     #NO_DEFINITION}. An agent that finds its own digest here after an upgrade continues with the
 *     stored status instead of starting over. Not part of any API answer.
 * @param externalDefinition how a monitor outside the agents runs the check: the JSON object {@code
 *     Definition} of the catalog API, or empty. The catalog stores it and does not interpret it.
 * @param decision of a maintenance or a weight; null for other checks, and for those that were
 *     written by an older agent or below {@link FeatureLevel#DECISIONS}. Not part of any API
 *     answer.
 */
public record Check(
    String id,
    String name,
    CheckStatus status,
    String notes,
    String output,
    String serviceId,
    String serviceName,
    List<String> serviceTags,
    String type,
    long definitionDigest,
    String externalDefinition,
    @Nullable Decision decision) {

  /**
   * What the output of a maintenance or a weight says in words.
   *
   * @param author empty if it is unknown
   * @param until ms since the epoch; {@link Long#MAX_VALUE} without an end
   * @param drains whether it sets the weight 0
   */
  public record Decision(String author, long until, boolean drains) {}

  /** Id of the check for the health of a node's agent; Consul uses the same name. */
  public static final String SERF_HEALTH = "serfHealth";

  /** The author of the drains of turns, by which they are known also after a restart. */
  public static final String TURN_AUTHOR = "discovery rolling";

  /** Id of the check of a node in maintenance. */
  public static final String NODE_MAINTENANCE = "_node_maintenance";

  /** With the id of an instance, the id of its check in maintenance. */
  public static final String SERVICE_MAINTENANCE = "_service_maintenance:";

  /** Type of the check with which an operator puts a node or a service into maintenance. */
  public static final String MAINTENANCE = "maintenance";

  /** Type of the check with which an operator overrides the weight of an instance. */
  public static final String WEIGHT = "weight";

  /** Type of the check of Puppet's last run. */
  public static final String PUPPET = "puppet";

  /** Type of the check that keeps a new service out of answers until it is announced. */
  public static final String ANNOUNCEMENT = "announce";

  /**
   * Digest of a check that was not created by a definition, for example through the catalog API.
   */
  public static final long NO_DEFINITION = 0;

  public Check {
    serviceTags = List.copyOf(serviceTags);
  }

  /** A check without a definition for an external monitor. */
  public Check(
      String id,
      String name,
      CheckStatus status,
      String notes,
      String output,
      String serviceId,
      String serviceName,
      List<String> serviceTags,
      String type,
      long definitionDigest) {
    this(
        id,
        name,
        status,
        notes,
        output,
        serviceId,
        serviceName,
        serviceTags,
        type,
        definitionDigest,
        "",
        null);
  }

  /** The same check with another result. */
  public Check withResult(CheckStatus found, String text) {
    return new Check(
        id,
        name,
        found,
        notes,
        text,
        serviceId,
        serviceName,
        serviceTags,
        type,
        definitionDigest,
        externalDefinition,
        decision);
  }

  /** The same check with only what decides on the health of an instance. */
  public Check withoutTexts() {
    return new Check(
        id, "", status, "", "", serviceId, serviceName, List.of(), type, NO_DEFINITION);
  }

  /** Older servers drop a field when they decode a command, so until its level all servers do. */
  public Check storedAt(int featureLevel) {
    return with(
        featureLevel >= FeatureLevel.EXTERNAL_DEFINITIONS ? externalDefinition : "",
        featureLevel >= FeatureLevel.DECISIONS ? decision : null);
  }

  /** The same check with this {@link #decision}. */
  public Check withDecision(@Nullable Decision other) {
    return with(externalDefinition, other);
  }

  private Check with(String json, @Nullable Decision other) {
    return new Check(
        id,
        name,
        status,
        notes,
        output,
        serviceId,
        serviceName,
        serviceTags,
        type,
        definitionDigest,
        json,
        other);
  }

  /** The decision of a check of maintenance or weight, whichever version has written it. */
  public Decision decided() {
    return decision != null
        ? decision
        : new Decision(
            ReleasedTexts.authorOfDecision(output),
            ReleasedTexts.endOfDecision(output).orElse(Long.MAX_VALUE),
            ReleasedTexts.isDrain(output));
  }

  /** Whether the leader writes and removes the check with this id, and not the node's agent. */
  public static boolean isOfLeader(String id) {
    return id.equals(SERF_HEALTH) || RefusedFailure.isCheckId(id);
  }

  /** Whether it stands for a decision of an operator or of the agent, and measures nothing. */
  public boolean isPlanned() {
    return type.equals(MAINTENANCE) || type.equals(ANNOUNCEMENT) || type.equals(WEIGHT);
  }

  /** Whether a turn has set this check to drain an instance. */
  public boolean isDrainOfTurn() {
    return decided().drains() && decided().author().equals(TURN_AUTHOR);
  }
}
