/**
 * The only creator of threads and timers.
 *
 * <ul>
 *   <li>{@link io.discovery.runtime.Scheduler}: clocks, random numbers, timers and loops. Code that
 *       gets one as a parameter also runs in the simulator.
 *   <li>{@link io.discovery.runtime.Loop}: a background task that repeats a step.
 *   <li>{@link io.discovery.runtime.SerialExecutor}: tasks and timers that share state.
 *   <li>{@link io.discovery.runtime.Threads}: threads for calls that block.
 * </ul>
 *
 * <p>All threads are daemons and start with their first task. Those of loops and pools end when
 * they are idle.
 *
 * <p>{@link io.discovery.runtime.StorageFull} is the failure that all writers of files share.
 */
@NullMarked
package io.discovery.runtime;

import org.jspecify.annotations.NullMarked;
