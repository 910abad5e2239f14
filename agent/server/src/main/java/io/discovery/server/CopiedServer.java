package io.discovery.server;

import io.discovery.catalog.refusal.RefusalCode;
import io.discovery.os.PrivateFile;
import io.discovery.raft.log.DataDirectory;
import io.discovery.rpc.Reply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/**
 * A server whose id another running server has, because its data directory was copied. Two of them
 * would vote twice, and acknowledge entries that the other one lacks. The leader refuses the one
 * that is not at the recorded address, and that one stops.
 *
 * <p>The refusal is stored. Otherwise the service manager would restart the copy until the original
 * is down for a moment, and the copy would take its place with an outdated log.
 */
final class CopiedServer {
  private static final String MARKER = "raft/copied";

  /** Begins the text of the leader's refusal; servers of other versions rely on it. */
  private CopiedServer() {}

  /** The leader's reply to a server at {@code copy} whose id still answers at {@code original}. */
  static Reply refusal(UUID id, String original, String copy) {
    return Reply.refused(
        RefusalCode.DUPLICATE_SERVER_ID,
        ("duplicate node id %s: the server at %s is running, and the server at %s uses a copy of"
                + " that server's data directory")
            .formatted(id, original, copy));
  }

  static boolean isRefusal(Reply reply) {
    return reply.status() == Reply.Status.REFUSED
        && reply.code() == RefusalCode.DUPLICATE_SERVER_ID;
  }

  /** Stores the refusal, and returns why this server stops, with the remedy. Blocks. */
  static String store(DataDirectory directory, String refusal) {
    String why = withRemedy(refusal, directory);
    try {
      PrivateFile.replace(directory.path().resolve(MARKER), refusal);
      return why;
    } catch (IOException e) {
      return why
          + "; "
          + MARKER
          + " could not be written to block further starts, so keep this server stopped until the"
          + " directory is empty";
    }
  }

  /** Fails if this server was refused before. Blocks. */
  static void requireNotRefused(DataDirectory directory) throws IOException {
    Path marker = directory.path().resolve(MARKER);
    if (Files.exists(marker)) {
      throw new IOException(withRemedy(marker + ": " + Files.readString(marker), directory));
    }
  }

  private static String withRemedy(String refusal, DataDirectory directory) {
    return "%s. This server is the copy; to add it as a new member, empty %s and start the agent"
        .formatted(refusal, directory.path());
  }
}
