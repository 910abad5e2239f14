package io.discovery.rolling;

import io.discovery.runtime.Scheduler;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** This machine's Puppet daemon, through the root helper {@code run-puppet}. The methods block. */
record PuppetDaemon(Path socket, Scheduler scheduler) {
  static final String STARTED = "started";
  static final String BUSY = "busy";

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final int MAX_ANSWER_BYTES = 256;

  /** Whether the helper is installed and its unit listens. */
  boolean hasHelper() {
    return Files.exists(socket);
  }

  /** Asks for a run. Returns {@link #STARTED}, {@link #BUSY}, or another reason for the log. */
  String run() {
    String remedy = "; see systemctl status discovery-run-puppet.socket";
    try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
      Scheduler.Timer timer = scheduler.after(TIMEOUT, () -> abort(channel));
      try {
        channel.connect(UnixDomainSocketAddress.of(socket));
        byte[] bytes = Channels.newInputStream(channel).readNBytes(MAX_ANSWER_BYTES);
        String answer = new String(bytes, StandardCharsets.UTF_8).strip();
        return answer.isEmpty() ? socket + " gives no answer" + remedy : answer;
      } finally {
        timer.cancel();
      }
    } catch (IOException e) {
      return socket + " gives no answer (" + e + ")" + remedy;
    }
  }

  private static void abort(SocketChannel channel) {
    try {
      channel.close();
    } catch (IOException e) {
      // The thread that reads reports the failure.
    }
  }
}
