/**
 * Services on machines without an agent. Servers declare them ({@link
 * io.discovery.external.OwnDeclarations}), the leader assigns their checks ({@link
 * io.discovery.external.SchedulerTask}), and the chosen machines run them ({@link
 * io.discovery.external.RunnerLoop}). The decisions are made in {@link io.discovery.external.core}.
 */
@NullMarked
package io.discovery.external;

import org.jspecify.annotations.NullMarked;
