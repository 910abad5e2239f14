/**
 * URLs of HTTP requests, as users write them.
 *
 * <p>{@link java.net.URI} implements RFC 3986 strictly. It refuses host names with an underscore,
 * which are common in container networks, and {@code ?q=a|b} and {@code 100%}, which all other
 * clients send.
 *
 * <p><b>Design.</b> Every URL that curl accepts is accepted, and the server receives the same
 * request as from curl. URLs that curl refuses, but the WHATWG URL Standard repairs, such as those
 * with a space, are repaired.
 *
 * <p><b>Invariant.</b> The parts of an {@link io.discovery.document.url.HttpUrl} contain no control
 * character and no space, so they cannot end a line of a request and begin another one.
 *
 * <p><b>Not included:</b> schemes other than http and https, and URLs without a scheme.
 */
@NullMarked
package io.discovery.document.url;

import org.jspecify.annotations.NullMarked;
