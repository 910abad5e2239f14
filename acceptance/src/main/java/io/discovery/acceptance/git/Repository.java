package io.discovery.acceptance.git;

import io.discovery.acceptance.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A bare repository and a work tree that pushes to its branch main. */
public final class Repository {
  private final Path bare;
  private final Path tree;

  public Repository(Path home) throws IOException {
    bare = home.resolve("origin.git");
    tree = Files.createDirectories(home.resolve("tree"));
    String _ = shell("git init -q -b main && git init -q --bare -b main ../origin.git");
  }

  public Path bare() {
    return bare;
  }

  Path tree() {
    return tree;
  }

  /** Runs shell commands in the work tree, and returns their output. */
  String shell(String commands) {
    return Command.of("bash", "-euc", commands)
        .in(tree)
        .with("LC_ALL", "C.UTF-8")
        .with("GIT_CONFIG_GLOBAL", "/dev/null")
        .with("GIT_CONFIG_SYSTEM", "/dev/null")
        .with("GIT_AUTHOR_NAME", "ops")
        .with("GIT_AUTHOR_EMAIL", "ops@example.lan")
        .with("GIT_COMMITTER_NAME", "ops")
        .with("GIT_COMMITTER_EMAIL", "ops@example.lan")
        .text();
  }

  /** Runs the commands, commits their changes, pushes, and returns the id of the commit. */
  public String push(String commands) {
    return shell(
            commands
                + "\n"
                + "git add -A; git commit -q --allow-empty -m change; git push -qf ../origin.git"
                + " main; git rev-parse HEAD")
        .strip();
  }
}
