package io.discovery.cli;

import io.discovery.command.ApiClient;
import io.discovery.command.ApiException;
import io.discovery.command.HttpOptions;
import java.io.IOException;
import java.util.Base64;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code kv put}. */
@Command(
    name = "put",
    description = {
      "Stores a value under a key.",
      "DATA may be @FILE to read it from a file, or - to read standard input."
    })
final class KvPutCommand implements Callable<Integer> {
  @Mixin private HttpOptions http;
  @Spec private CommandSpec spec;

  @Parameters(index = "0", paramLabel = "KEY")
  private String key;

  @Parameters(index = "1", arity = "0..1", paramLabel = "DATA", defaultValue = "")
  private String data;

  @Option(
      names = "-base64",
      arity = "0..1",
      fallbackValue = "true",
      description = "DATA is base64.")
  private boolean base64;

  @Option(
      names = "-cas",
      arity = "0..1",
      fallbackValue = "true",
      description =
          "Stores the value only if the index of the key still is -modify-index; 0: only if the key"
              + " does not exist.")
  private boolean cas;

  @Option(names = "-modify-index", description = "Index of the key, for -cas.")
  private @Nullable Long modifyIndex;

  @Option(
      names = "-flags",
      defaultValue = "0",
      description = "64-bit number that is stored with the value, for your own use.")
  private String flags;

  @Option(
      names = "-acquire",
      arity = "0..1",
      fallbackValue = "true",
      description = "Locks the key for the session of -session.")
  private boolean acquire;

  @Option(
      names = "-release",
      arity = "0..1",
      fallbackValue = "true",
      description = "Releases the lock of the session of -session.")
  private boolean release;

  @Option(
      names = "-session",
      paramLabel = "ID",
      defaultValue = "",
      description = "Session id, for -acquire and -release.")
  private String session;

  @Override
  public Integer call() throws IOException {
    String name = KvCommand.key(key);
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
            + ApiClient.encodePath(name)
            + "?flags="
            + ApiClient.encode(flags)
            + (cas ? "&cas=" + modifyIndex : "")
            + (acquire ? "&acquire=" + ApiClient.encode(session) : "")
            + (release ? "&release=" + ApiClient.encode(session) : "");
    String stored = http.client().put(path, content()).text().strip();
    if (!stored.equals("true")) {
      throw new ApiException(refused(name, stored));
    }
    String done =
        acquire ? "Lock acquired on: " : release ? "Lock released on: " : "Data written to: ";
    spec.commandLine().getOut().println("Success! " + done + name);
    return 0;
  }

  private String refused(String name, String answer) {
    if (acquire) {
      return "Error! Did not acquire lock on "
          + name
          + ": another session holds it or has just lost it";
    }
    if (release) {
      return "Error! Did not release lock on " + name + ": the session does not hold it";
    }
    return "Error! Did not write to " + name + (cas ? ": CAS failed" : ": " + answer);
  }

  private byte[] content() throws IOException {
    byte[] raw = KvCommand.data(data);
    if (!base64) {
      return raw;
    }
    try {
      return Base64.getMimeDecoder().decode(raw);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(
          spec.commandLine(), "DATA is not base64: " + e.getMessage(), e, null, data);
    }
  }
}
