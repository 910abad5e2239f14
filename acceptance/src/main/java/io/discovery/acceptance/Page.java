package io.discovery.acceptance;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A page of the documentation, executed as a script. A comment above each block names it: {@code
 * run: NAME} for commands, {@code file: PATH} for the content of a file.
 */
public final class Page {
  private static final Pattern BLOCK =
      Pattern.compile("(?:<!-- (\\S+: \\S+) -->\n)?```\\w+\n(.*?)```\n", Pattern.DOTALL);

  private static final Pattern FENCE = Pattern.compile("```|~~~");

  private static final Pattern PROMPT = Pattern.compile("^[#$] ", Pattern.MULTILINE);

  private final Map<String, String> blocks = new LinkedHashMap<>();
  private final Set<String> used = new TreeSet<>();

  /** Reads the page; fails if a block has no name. */
  public Page(Path file) {
    String text;
    text = TextFiles.read(file);
    Matcher block = BLOCK.matcher(text);
    while (block.find()) {
      String name = block.group(1);
      if (name == null) {
        throw new AssertionError(file + " has a block without a name: " + block.group(2));
      }
      blocks.put(name, block.group(2));
    }
    if (FENCE.matcher(text).results().count() != 2L * blocks.size()) {
      throw new AssertionError(file + " repeats a name, or has a block without name or language");
    }
  }

  /** Returns the commands of that name, without prompts. */
  public String commands(String name) {
    String block = block("run: " + name);
    return block.startsWith("# ") || block.startsWith("$ ")
        ? PROMPT.matcher(block).replaceAll("")
        : block;
  }

  /** Returns the content that the page gives for that file. */
  public String file(String path) {
    return block("file: " + path);
  }

  /** Returns the block below this comment, such as {@code hiera: NAME}. */
  public String block(String name) {
    used.add(name);
    return Objects.requireNonNull(blocks.get(name), () -> "the page has no block " + name);
  }

  /** Returns the names of the blocks that were not used. */
  public Set<String> unused() {
    Set<String> left = new TreeSet<>(blocks.keySet());
    left.removeAll(used);
    return left;
  }
}
