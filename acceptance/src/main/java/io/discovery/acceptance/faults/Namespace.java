package io.discovery.acceptance.faults;

import io.discovery.acceptance.Command;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.TextFiles;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A network namespace (ip-netns(8)), created and deleted by this class. */
final class Namespace implements AutoCloseable {
  private static final MethodHandle OPEN =
      function(
          "open",
          FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.JAVA_INT),
          Linker.Option.firstVariadicArg(2));

  private static final MethodHandle SETNS =
      function(
          "setns",
          FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));

  /** {@code O_RDONLY} of fcntl.h. */
  private static final int READ_ONLY = 0;

  /** {@code CLONE_NEWNET} of sched.h. */
  private static final int NETWORK = 0x40000000;

  private final String name;

  /** A thread inside the namespace: a socket belongs to the namespace in which it was created. */
  private final ExecutorService inside =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().factory());

  Namespace(String name) {
    this.name = name;
    Command.of("ip", "netns", "add", name).check();
    ip("link", "set", "lo", "up");
    within(this::enter);
  }

  @SuppressWarnings("restricted") // the build enables native access for tests
  private static MethodHandle function(
      String name, FunctionDescriptor descriptor, Linker.Option... options) {
    Linker linker = Linker.nativeLinker();
    return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), descriptor, options);
  }

  /** Leaves its file open; there is one for each namespace. */
  private int enter() {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment path = arena.allocateFrom("/run/netns/" + name);
      int file = (int) OPEN.invokeExact(path, READ_ONLY);
      if ((int) SETNS.invokeExact(file, NETWORK) != 0) {
        throw new IllegalStateException("setns fails");
      }
      return file;
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }

  private <T> T within(Callable<T> what) {
    try {
      return inside.submit(what).get();
    } catch (InterruptedException | ExecutionException e) {
      throw new IllegalStateException("in the network namespace " + name, e);
    }
  }

  String name() {
    return name;
  }

  /** Runs {@code ip} inside the namespace. */
  void ip(String... words) {
    String[] line = new String[words.length + 3];
    line[0] = "ip";
    line[1] = "-n";
    line[2] = name;
    System.arraycopy(words, 0, line, 3, words.length);
    Command.of(line).check();
  }

  /** Returns a distribution whose command runs inside the namespace. */
  Distribution distribution() {
    Distribution inside = new Distribution(Distribution.directory(name));
    TextFiles.directory(inside.home().resolve("bin"));
    TextFiles.write(
        inside.launcher(),
        """
        #!/bin/sh
        exec ip netns exec %s %s "$@"
        """
            .formatted(name, Distribution.BUILT.launcher()));
    boolean _ = inside.launcher().toFile().setExecutable(true);
    return inside;
  }

  /** Connects to a loopback port inside the namespace. Any thread; blocks. */
  SocketChannel connect(int port) throws IOException {
    return connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
  }

  /** Connects from inside the namespace. Any thread; blocks. */
  SocketChannel connect(InetSocketAddress to) throws IOException {
    SocketChannel socket = within(() -> SocketChannel.open());
    try {
      socket.connect(to);
      return socket;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  /** Opens a UDP socket inside the namespace. */
  DatagramSocket datagrams() {
    return within(DatagramSocket::new);
  }

  @Override
  public void close() {
    inside.shutdown();
    Command.of("ip", "netns", "delete", name).run();
  }
}
