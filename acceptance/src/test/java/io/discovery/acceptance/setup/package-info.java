/**
 * Tests how {@code ./run} and {@code ./test} prepare a host that lacks their tools: with scripts in
 * place of the package managers ({@code ScriptedHost}), and in bare Debian containers. A local
 * server stands in for the releases of the JDK.
 */
@NullMarked
package io.discovery.acceptance.setup;

import org.jspecify.annotations.NullMarked;
