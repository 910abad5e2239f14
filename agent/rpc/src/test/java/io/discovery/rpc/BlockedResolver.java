package io.discovery.rpc;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolver.LookupPolicy;
import java.net.spi.InetAddressResolverProvider;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;

/**
 * Resolves names like the system, with two exceptions. The name server of one name does not answer
 * until a test allows it. Names below "invalid" never exist (RFC 6761 section 6.4): the name
 * servers of some machines resolve them anyway, and others take longer to answer than a check
 * lasts.
 */
public final class BlockedResolver extends InetAddressResolverProvider {
  static final String BLOCKED = "held.invalid";
  static final CountDownLatch UNBLOCKED = new CountDownLatch(1);

  @Override
  public InetAddressResolver get(Configuration configuration) {
    InetAddressResolver system = configuration.builtinResolver();
    return new InetAddressResolver() {
      @Override
      public Stream<InetAddress> lookupByName(String host, LookupPolicy policy)
          throws UnknownHostException {
        if (host.equals(BLOCKED)) {
          try {
            UNBLOCKED.await();
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        }
        if (host.endsWith(".invalid")) {
          throw new UnknownHostException(host);
        }
        return system.lookupByName(host, policy);
      }

      @Override
      public String lookupByAddress(byte[] address) throws UnknownHostException {
        return system.lookupByAddress(address);
      }
    };
  }

  @Override
  public String name() {
    return "blocked names";
  }
}
