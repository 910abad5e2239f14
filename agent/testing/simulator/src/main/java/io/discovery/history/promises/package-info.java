/**
 * Checks the five promises of the manual. A test records what is true in {@link
 * io.discovery.history.promises.Facts}, and gives what the product shows to {@link
 * io.discovery.history.promises.Promises}.
 *
 * <p>The site may be simulated or real: the test hands in the clock. It records a fact as soon as
 * it knows it, and may repeat it. It observes as often as it likes, because each observation is
 * judged by how long the facts have lasted. Neither class is safe for several threads.
 */
@NullMarked
package io.discovery.history.promises;

import org.jspecify.annotations.NullMarked;
