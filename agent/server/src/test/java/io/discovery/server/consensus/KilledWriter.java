package io.discovery.server.consensus;

import io.discovery.raft.log.ServerIdentity;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.UUID;

/** Writes as fast as possible and prints the acknowledged entries, until it is killed. */
final class KilledWriter {
  /** Number of concurrent writers. */
  private static final int WRITERS = 32;

  private KilledWriter() {}

  /** Arguments: the data directory, and a word that identifies this run. */
  public static void main(String[] args) throws Exception {
    Consensus<String> consensus =
        SoleServer.open(
            Path.of(args[0]),
            new ServerIdentity(UUID.randomUUID(), UUID.randomUUID()),
            new WordStateMachine(),
            why -> Runtime.getRuntime().halt(1));
    PrintStream out = System.out;
    for (int i = 0; i < WRITERS; i++) {
      write(consensus, args[1] + "-" + i, 0, out);
    }
    Thread.currentThread().join();
  }

  private static void write(Consensus<String> consensus, String writer, int n, PrintStream out) {
    String word = writer + "-" + n;
    var _ =
        consensus
            .propose(word.getBytes(StandardCharsets.UTF_8))
            .thenAccept(answer -> {
              if (answer instanceof ProposalResult.Applied<String>(long index, _, _)) {
                out.println(index + " " + word + " .");
                write(consensus, writer, n + 1, out);
              }
            });
  }
}
