package io.discovery.agent.dns;

import java.net.BindException;
import java.net.InetSocketAddress;

/** Creates the exception for an address that cannot be bound. */
final class ListenFailure {
  private ListenFailure() {}

  static BindException of(String protocol, InetSocketAddress at, Throwable cause) {
    BindException failure =
        new BindException(
            "dns cannot listen on %s %s port %s: %s"
                .formatted(
                    protocol, at.getAddress().getHostAddress(), at.getPort(), cause.getMessage()));
    failure.initCause(cause);
    return failure;
  }
}
