package io.discovery.cli.kv;

import io.discovery.api.http.PercentEncoding;
import io.discovery.command.ApiException;
import io.discovery.command.ApiVerb;
import io.discovery.command.Arguments;
import java.io.IOException;
import java.util.Base64;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kv put}. */
@Command(
    name = "put",
    description = {
      "Stores a value under a key.",
      "DATA is the value itself, @FILE to read a file, or - to read standard input."
    })
final class KvPutCommand extends ApiVerb {

  @Parameters(index = "0", paramLabel = "KEY")
  private String key;

  @Parameters(index = "1", arity = "0..1", paramLabel = "DATA")
  private String data = "";

  @Option(names = "-base64", description = "DATA is base64.")
  private boolean base64;

  @Option(
      names = "-cas",
      description =
          "Stores the value only if the key's ModifyIndex still equals -modify-index."
              + " With -modify-index=0, the key must not exist yet.")
  private boolean cas;

  @Option(names = "-modify-index", description = "Index of the key, for -cas.")
  private @Nullable Long modifyIndex;

  @Option(
      names = "-flags",
      description = "64-bit number that is stored with the value, for your own use.")
  private String flags = "0";

  @Option(names = "-acquire", description = "Locks the key for the session given in -session.")
  private boolean acquire;

  @Option(
      names = "-release",
      description = "Releases the lock held by the session given in -session.")
  private boolean release;

  @Option(
      names = "-session",
      paramLabel = "ID",
      description = "Session id, for -acquire and -release.")
  private String session = "";

  @Override
  protected void run() throws IOException {
    String name = Arguments.key(key);
    if (name.isEmpty()) {
      throw new ApiException("Error! Missing KEY argument");
    }
    if ((acquire || release) && session.isEmpty()) {
      throw new ApiException("Error! Missing -session (required with -acquire and -release)");
    }
    if (cas && modifyIndex == null) {
      throw new ApiException(
          "Must specify -modify-index with -cas: the ModifyIndex from \"kv get -detailed\", or 0"
              + " for a key that must not exist yet");
    }
    String path =
        "/v1/kv/"
            + PercentEncoding.encodePath(name)
            + "?flags="
            + PercentEncoding.encode(flags)
            + (cas ? "&cas=" + modifyIndex : "")
            + (acquire ? "&acquire=" + PercentEncoding.encode(session) : "")
            + (release ? "&release=" + PercentEncoding.encode(session) : "");
    String stored = client().put(path, content()).text().strip();
    if (!stored.equals("true")) {
      throw new ApiException(refused(name, stored));
    }
    String done =
        acquire ? "Lock acquired on: " : release ? "Lock released on: " : "Data written to: ";
    println("Success! " + done + name);
  }

  private String refused(String name, String answer) {
    if (acquire) {
      return "Error! Did not acquire lock on "
          + name
          + ": another session holds the lock, or the previous holder's lock-delay has not ended"
          + " yet";
    }
    if (release) {
      return "Error! Did not release lock on " + name + ": the session does not hold it";
    }
    return "Error! Did not write to " + name + (cas ? ": CAS failed" : ": " + answer);
  }

  private byte[] content() throws IOException {
    byte[] raw = Arguments.data(data);
    if (!base64) {
      return raw;
    }
    try {
      return Base64.getMimeDecoder().decode(raw);
    } catch (IllegalArgumentException e) {
      throw usageError("DATA is not base64: " + e.getMessage());
    }
  }
}
