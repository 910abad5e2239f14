package io.discovery.cli.members;

import io.discovery.command.Verb;
import java.security.SecureRandom;
import java.util.Base64;
import picocli.CommandLine.Command;

/** {@code keygen}: a new key for {@code encrypt}. Needs no agent. */
@Command(name = "keygen", description = "Prints a new key for gossip encryption.")
public final class KeygenCommand extends Verb {
  /** Key size of AES-256. */
  private static final int BYTES = 32;

  @Override
  protected void run() {
    byte[] key = new byte[BYTES];
    new SecureRandom().nextBytes(key);
    println(Base64.getEncoder().encodeToString(key));
  }
}
