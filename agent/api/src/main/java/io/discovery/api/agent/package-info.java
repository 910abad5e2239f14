/** The endpoints of {@code /v1/agent}: this agent, its services and its checks. */
@NullMarked
package io.discovery.api.agent;

import org.jspecify.annotations.NullMarked;
