/** Tests with a copy of Puppet's state directory, and with a process that has Puppet's name. */
@NullMarked
package io.discovery.local.puppet;

import org.jspecify.annotations.NullMarked;
