/** Tests of zone transfers. */
@NullMarked
package io.discovery.dns.transfer;

import org.jspecify.annotations.NullMarked;
