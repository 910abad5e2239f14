/** Tests of the client and of the arguments, with servers on sockets of their own. */
@NullMarked
package io.discovery.command;

import org.jspecify.annotations.NullMarked;
