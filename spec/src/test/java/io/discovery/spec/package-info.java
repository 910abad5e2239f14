/**
 * Tests of the Puppet modules, which compile catalogs with real Puppet. Specs that need only a
 * catalog, a data type or a pure function are in {@code puppet-module/spec}, and {@code RspecTest}
 * runs them. The others are here: they need a server, a run of Puppet, or other files of the
 * project. Begin with {@code Puppet}, which compiles a manifest.
 *
 * <p>The tests need no gem registry: Debian packages contain Puppet as plain Ruby, {@code
 * bin/fetch-puppet} unpacks them in the user's cache, and the Ruby of this machine runs it. All
 * tests of a Puppet version share one process, because its start takes seconds and a catalog a
 * fraction of a second. Functions that send requests to the agent during compilation also run on
 * JRuby, as on a Puppet Server; so does a part of the rspec suite. For all other tests, JRuby would
 * take several times as long. Each version gets the facts that its agents send and keeps its
 * default strictness.
 *
 * <p>Files, ownership and purging on a real system are tested by the acceptance tests.
 */
@NullMarked
package io.discovery.spec;

import org.jspecify.annotations.NullMarked;
