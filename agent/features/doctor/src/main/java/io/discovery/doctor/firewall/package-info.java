/**
 * Decides whether the kernel's packet filter accepts a new connection. firewalld, ufw and
 * puppetlabs-firewall all write rules of nftables or iptables, so only these two formats are read.
 * A condition that is not understood may or may not match; {@link
 * io.discovery.doctor.firewall.Ruleset} follows both cases, and has no verdict if they differ.
 */
@NullMarked
package io.discovery.doctor.firewall;

import org.jspecify.annotations.NullMarked;
