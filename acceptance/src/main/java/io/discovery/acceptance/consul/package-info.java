/**
 * Migrates a site from Consul to discovery as described in {@code docs/start/consul.md}.
 *
 * <p>The page is the script. {@link io.discovery.acceptance.Page} reads files and commands from it.
 * {@link io.discovery.acceptance.consul.Machine} provides the environment under the names that the
 * page uses: a network, its own {@code /etc}, {@code /var/lib} and {@code /run}, real agents of
 * Consul and discovery, and a real dnsmasq. Meanwhile {@link io.discovery.acceptance.consul.Prober}
 * sends DNS queries.
 *
 * <p>Invariants: every block of the page is run, and none is changed before.
 *
 * <p>Deliberately absent: systemd, which a script replaces that starts and stops the three
 * programs; {@code fleet} tests whole machines.
 */
@NullMarked
package io.discovery.acceptance.consul;

import org.jspecify.annotations.NullMarked;
