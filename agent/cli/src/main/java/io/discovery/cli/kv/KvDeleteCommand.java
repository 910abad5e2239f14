package io.discovery.cli.kv;

import io.discovery.api.http.PercentEncoding;
import io.discovery.command.ApiException;
import io.discovery.command.ApiVerb;
import io.discovery.command.Arguments;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kv delete}. */
@Command(name = "delete", description = "Deletes a key, or all keys below a prefix.")
final class KvDeleteCommand extends ApiVerb {

  @Parameters(arity = "0..1", paramLabel = "KEY_OR_PREFIX")
  private String key = "";

  @Option(names = "-recurse", description = "Deletes all keys that begin with the prefix.")
  private boolean recurse;

  @Option(
      names = "-cas",
      description = "Deletes the key only if its ModifyIndex still equals -modify-index.")
  private boolean cas;

  @Option(names = "-modify-index", description = "Index of the key, for -cas.")
  private long modifyIndex;

  @Override
  protected void run() {
    String name = Arguments.key(key);
    if (name.isEmpty() && !recurse) {
      throw new ApiException("Error! Missing KEY argument");
    }
    if (cas && (recurse || modifyIndex <= 0)) {
      throw usageError("-cas needs a -modify-index above 0, and cannot be combined with -recurse.");
    }
    String query = recurse ? "?recurse=" : cas ? "?cas=" + modifyIndex : "";
    boolean deleted =
        (!recurse && OddKeys.has(name))
            ? new OddKeys(client()).delete(name, cas ? modifyIndex : 0)
            : client().delete("/v1/kv/" + PercentEncoding.encodePath(name) + query).isTrue();
    if (!deleted) {
      throw new ApiException("Error! Did not delete key " + name + ": CAS failed");
    }
    println(
        recurse ? "Success! Deleted keys with prefix: " + name : "Success! Deleted key: " + name);
  }
}
