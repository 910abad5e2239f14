/**
 * Faults of discovery itself that an agent can see. {@link io.discovery.agent.risks.RiskMonitor}
 * turns them into checks, metrics and lines of the log; the leader notifies of the checks.
 */
@NullMarked
package io.discovery.agent.risks;

import org.jspecify.annotations.NullMarked;
