package io.discovery.server;

import java.util.UUID;

/**
 * The health of a member as the leader sees it.
 *
 * @param lastContactMillis time since its last message; -1 if there was none
 * @param lastIndex last index of its log
 * @param sinceMillis time since {@code healthy} last changed
 */
public record MemberHealth(
    UUID server, boolean healthy, long lastContactMillis, long lastIndex, long sinceMillis) {}
