package io.discovery.jgit;

import io.discovery.git.GitSettings;
import io.discovery.git.SyncFailure;
import io.discovery.os.FileFailure;
import io.discovery.os.HostConnections;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PublicKey;
import java.util.List;
import java.util.Objects;
import org.apache.sshd.common.NamedResource;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.util.security.SecurityUtils;
import org.eclipse.jgit.errors.TransportException;
import org.eclipse.jgit.transport.CredentialsProvider;
import org.eclipse.jgit.transport.SshConstants;
import org.eclipse.jgit.transport.URIish;
import org.eclipse.jgit.transport.sshd.ServerKeyDatabase;
import org.eclipse.jgit.transport.sshd.SshdSession;
import org.eclipse.jgit.transport.sshd.SshdSessionFactory;
import org.eclipse.jgit.transport.sshd.agent.ConnectorFactory;
import org.eclipse.jgit.util.FS;
import org.jspecify.annotations.Nullable;

/**
 * SSH sessions with one private key, to hosts whose keys are in one file. An unknown host key is
 * never accepted. Made for each fetch, so that changed files take effect.
 */
final class SshSessions extends SshdSessionFactory {
  private final Iterable<KeyPair> keys;
  private final Path knownHosts;
  private volatile String rejectedHostKey = "";

  /** The host as the known hosts name it, whichever of its addresses is tried. */
  private volatile String knownAs = "";

  /** Whether a server has shown its key, after which a failure is not that of an address. */
  private volatile boolean answered;

  private SshSessions(Iterable<KeyPair> keys, Path knownHosts, File directory) {
    super(null, null);
    this.keys = keys;
    this.knownHosts = knownHosts;
    setHomeDirectory(directory);
    setSshDirectory(directory);
  }

  /**
   * @param directory takes the place of the user's home
   */
  static SshSessions of(GitSettings.Remote remote, File directory) throws SyncFailure {
    Path file = remote.sshKeyFile();
    if (file == null) {
      throw new SyncFailure(SyncFailure.Kind.FETCH, "SSH needs a private key; set ssh_key_file");
    }
    String why;
    try (InputStream in = Files.newInputStream(file)) {
      Iterable<KeyPair> keys =
          SecurityUtils.loadKeyPairIdentities(
              null, NamedResource.ofName(file.toString()), in, null);
      if (keys != null && keys.iterator().hasNext()) {
        return new SshSessions(keys, remote.knownHostsFile(), directory);
      }
      why = "it contains no private key";
    } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
      why = FileFailure.why(e);
    }
    throw new SyncFailure(
        SyncFailure.Kind.FETCH,
        ("ssh_key_file %s cannot be used (%s); it must be a private key without a"
                + " passphrase, and the user %s must be able to read it")
            .formatted(file, why, System.getProperty("user.name")));
  }

  /** Type and fingerprint of the key that a server showed in vain; empty if none did. */
  String rejectedHostKey() {
    return rejectedHostKey;
  }

  /** JGit itself connects only to the first address of a name. */
  @Override
  public SshdSession getSession(URIish uri, CredentialsProvider user, FS files, int timeoutMillis)
      throws TransportException {
    int port = uri.getPort() > 0 ? uri.getPort() : SshConstants.SSH_DEFAULT_PORT;
    knownAs = "[" + uri.getHost().replaceAll("[\\[\\]]", "") + "]:" + port;
    answered = false;
    IOException failure;
    try {
      return HostConnections.connect(
          uri.getHost(),
          port,
          timeoutMillis,
          (address, millis) -> attempt(Fetcher.at(uri, address), user, files, millis));
    } catch (UncheckedIOException e) {
      failure = Objects.requireNonNull(e.getCause());
    } catch (IOException e) {
      failure = e;
    }
    throw failure instanceof TransportException ofJGit
        ? ofJGit
        : new TransportException(uri, String.valueOf(failure.getMessage()), failure);
  }

  private SshdSession attempt(URIish uri, CredentialsProvider user, FS files, int timeoutMillis)
      throws TransportException {
    try {
      return super.getSession(uri, user, files, timeoutMillis);
    } catch (TransportException e) {
      if (answered) {
        throw new UncheckedIOException(e);
      }
      throw e;
    }
  }

  @Override
  protected @Nullable File getSshConfig(File directory) {
    return null;
  }

  @Override
  protected @Nullable ConnectorFactory getConnectorFactory() {
    return null;
  }

  @Override
  protected String getDefaultPreferredAuthentications() {
    return "publickey";
  }

  @Override
  protected Iterable<KeyPair> getDefaultKeys(File directory) {
    return keys;
  }

  @Override
  protected List<Path> getDefaultKnownHostsFiles(File directory) {
    return List.of(knownHosts);
  }

  @Override
  protected ServerKeyDatabase createServerKeyDatabase(File home, File directory) {
    ServerKeyDatabase file = super.createServerKeyDatabase(home, directory);
    return new ServerKeyDatabase() {
      @Override
      public List<PublicKey> lookup(String host, InetSocketAddress address, Configuration config) {
        return file.lookup(knownAs, address, config);
      }

      @Override
      public boolean accept(
          String host,
          InetSocketAddress address,
          PublicKey key,
          Configuration config,
          CredentialsProvider user) {
        answered = true;
        // Without a user to ask, JGit refuses unknown and changed keys.
        boolean known = file.accept(knownAs, address, key, config, null);
        if (!known) {
          rejectedHostKey = KeyUtils.getKeyType(key) + " " + KeyUtils.getFingerPrint(key);
        }
        return known;
      }
    };
  }
}
