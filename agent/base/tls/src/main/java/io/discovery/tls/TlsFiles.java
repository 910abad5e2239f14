package io.discovery.tls;

import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Paths of the PEM files with certificates and keys. An empty path means that there is no such
 * file.
 *
 * @param authorities certificates of the trusted authorities: a file, or a directory of files
 * @param certificate the agent's own certificate, followed by the intermediate ones
 * @param key private key of that certificate, without a passphrase
 * @param revocations certificate revocation lists
 */
public record TlsFiles(String authorities, String certificate, String key, String revocations) {
  /** Maximum size of one file, bytes: a revocation list of some hundred thousand certificates. */
  static final int MAX_BYTES = 16 << 20;

  /** The content of the files at one moment. It is empty for files that are not configured. */
  record Contents(List<Buffer> authorities, Buffer certificate, Buffer key, Buffer revocations) {}

  /**
   * Reads the files. Blocks.
   *
   * @throws IOException with the configuration key, the file and the remedy
   */
  Contents read() throws IOException {
    List<Buffer> trusted = new ArrayList<>();
    for (Path each : authorityFiles()) {
      trusted.add(read("ca_file", each.toString()));
    }
    return new Contents(
        trusted, read("cert_file", certificate), readKey(), read("crl_file", revocations));
  }

  private Buffer readKey() throws IOException {
    try {
      return ProtectedKey.is(key) ? Buffer.buffer(ProtectedKey.read(key)) : read("key_file", key);
    } catch (NoSuchFileException e) {
      throw missing("key_file", key, e);
    }
  }

  private static IOException missing(String configKey, String file, NoSuchFileException cause) {
    return new IOException(
        configKey + " " + file + " does not exist; create it or correct the path", cause);
  }

  private List<Path> authorityFiles() throws IOException {
    if (authorities.isEmpty()) {
      return List.of();
    }
    Path given = Path.of(authorities);
    if (!Files.isDirectory(given)) {
      return List.of(given);
    }
    try (Stream<Path> entries = Files.list(given)) {
      List<Path> found = entries.filter(Files::isRegularFile).sorted().toList();
      if (found.isEmpty()) {
        throw new IOException(
            "ca_path " + given + " is empty; put the authority's certificate into it");
      }
      return found;
    }
  }

  private static Buffer read(String configKey, String file) throws IOException {
    if (file.isEmpty()) {
      return Buffer.buffer();
    }
    try (InputStream in = Files.newInputStream(Path.of(file))) {
      byte[] bytes = in.readNBytes(MAX_BYTES + 1);
      if (bytes.length > MAX_BYTES) {
        throw new IOException(configKey + " " + file + " has more than " + MAX_BYTES + " bytes");
      }
      return Buffer.buffer(bytes);
    } catch (NoSuchFileException e) {
      throw missing(configKey, file, e);
    } catch (AccessDeniedException e) {
      throw new IOException(
          "%s %s is not readable by user %s; give that user's group read permission"
              .formatted(configKey, file, System.getProperty("user.name")),
          e);
    }
  }

  /** Returns the directories to watch for changes of these files. */
  Set<Path> directories() {
    Set<Path> found = new TreeSet<>();
    for (String file : List.of(authorities, certificate, key, revocations)) {
      if (!file.isEmpty()) {
        Path path = Path.of(file).toAbsolutePath();
        Path parent = path.getParent();
        found.add(Files.isDirectory(path) || parent == null ? path : parent);
      }
    }
    return found;
  }
}
