/**
 * Collects the facts that explain why a service is returned or omitted; {@code
 * io.discovery.localstate.explanation} draws the conclusions. Begin reading with {@link
 * io.discovery.local.why.ServiceExplainer}.
 */
@NullMarked
package io.discovery.local.why;

import org.jspecify.annotations.NullMarked;
