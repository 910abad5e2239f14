package io.discovery.jgit;

import io.discovery.git.GitRepository;
import io.discovery.git.GitSettings;
import io.discovery.git.SyncFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.eclipse.jgit.ignore.FastIgnoreRule;
import org.eclipse.jgit.ignore.IgnoreNode;
import org.eclipse.jgit.lib.FileMode;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectLoader;
import org.eclipse.jgit.lib.ObjectReader;
import org.eclipse.jgit.lib.PersonIdent;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.revwalk.RevCommit;
import org.eclipse.jgit.revwalk.RevWalk;
import org.eclipse.jgit.treewalk.EmptyTreeIterator;
import org.eclipse.jgit.treewalk.TreeWalk;
import org.eclipse.jgit.treewalk.filter.TreeFilter;
import org.jspecify.annotations.Nullable;

/** Reads commits and trees of a bare clone; no file is checked out. */
final class JGitRepository implements GitRepository {
  /** Most paths that one comparison visits. A few nested trees can describe billions of them. */
  private static final int MAX_PATHS = 1_000_000;

  /** Files such as {@code .gitignore} describe the repository and are no data. */
  private static final String HIDDEN_FILES = ".*";

  private static final int OLDER = 0;
  private static final int NEWER = 1;

  private final Repository repository;
  private final ObjectReader objects;
  private final Fetcher fetcher;

  JGitRepository(Repository repository, Fetcher fetcher) {
    this.repository = repository;
    this.fetcher = fetcher;
    objects = repository.newObjectReader();
  }

  @Override
  public String fetch() throws IOException, SyncFailure {
    return fetcher.fetch().name();
  }

  @Override
  public @Nullable Commit commit(String id) throws IOException {
    if (!ObjectId.isId(id) || !objects.has(ObjectId.fromString(id))) {
      return null;
    }
    try (RevWalk walk = new RevWalk(objects)) {
      RevCommit commit = walk.parseCommit(ObjectId.fromString(id));
      PersonIdent author = commit.getAuthorIdent();
      return new Commit(
          id,
          author == null ? "" : author.getName() + " <" + author.getEmailAddress() + ">",
          1000 * Integer.toUnsignedLong(commit.getCommitTime()),
          commit.getShortMessage(),
          commit.getParentCount() == 0 ? null : commit.getParent(0).name());
    }
  }

  @Override
  public boolean isAncestor(String older, String newer) throws IOException {
    try (RevWalk walk = new RevWalk(objects)) {
      walk.setRetainBody(false);
      return walk.isMergedInto(
          walk.parseCommit(ObjectId.fromString(older)),
          walk.parseCommit(ObjectId.fromString(newer)));
    }
  }

  @Override
  public void diff(
      @Nullable String older,
      String newer,
      GitSettings.Mapping mapping,
      Predicate<String> directories,
      Visitor visitor)
      throws IOException, SyncFailure {
    List<FastIgnoreRule> rules = new ArrayList<>(List.of(new FastIgnoreRule(HIDDEN_FILES)));
    mapping.exclude().forEach(pattern -> rules.add(new FastIgnoreRule(pattern)));
    IgnoreNode excluded = new IgnoreNode(rules);
    try (TreeWalk walk = new TreeWalk(objects)) {
      addTree(walk, older, mapping.path());
      addTree(walk, newer, mapping.path());
      walk.setFilter(TreeFilter.ANY_DIFF);
      for (int visited = 0; walk.next(); visited++) {
        if (visited == MAX_PATHS) {
          throw new SyncFailure(
              SyncFailure.Kind.SIZE,
              "the commit has more than %d paths; select fewer with \"path\"".formatted(MAX_PATHS));
        }
        String path = walk.getPathString();
        if (excluded.isIgnored(path, walk.isSubtree()) == IgnoreNode.MatchResult.IGNORED) {
          continue;
        }
        if (!walk.isSubtree()) {
          visitor.visit(difference(walk, path));
        } else if (directories.test(path)) {
          walk.enterSubtree();
        }
      }
    }
  }

  /** Adds a directory of a commit to the walk; an empty one if there is none. */
  private void addTree(TreeWalk walk, @Nullable String commit, String path) throws IOException {
    ObjectId tree = commit == null ? null : directory(commit, path);
    if (tree == null) {
      walk.addTree(new EmptyTreeIterator());
    } else {
      walk.addTree(tree);
    }
  }

  @Override
  public boolean hasDirectory(String commit, String path) throws IOException {
    return directory(commit, path) != null;
  }

  private @Nullable ObjectId directory(String commit, String path) throws IOException {
    ObjectId root;
    try (RevWalk commits = new RevWalk(objects)) {
      root = commits.parseCommit(ObjectId.fromString(commit)).getTree();
    }
    if (path.isEmpty()) {
      return root;
    }
    try (TreeWalk found = TreeWalk.forPath(objects, path, root)) {
      return found != null && found.isSubtree() ? found.getObjectId(0) : null;
    }
  }

  private static Difference difference(TreeWalk walk, String path) {
    int type = walk.getRawMode(NEWER) & FileMode.TYPE_MASK;
    return new Difference(
        path,
        Arrays.equals(walk.getRawPath(), path.getBytes(StandardCharsets.UTF_8)),
        content(walk, OLDER),
        content(walk, NEWER),
        type == FileMode.TYPE_SYMLINK || type == FileMode.TYPE_GITLINK);
  }

  private static @Nullable String content(TreeWalk walk, int tree) {
    return (walk.getRawMode(tree) & FileMode.TYPE_MASK) == FileMode.TYPE_FILE
        ? walk.getObjectId(tree).name()
        : null;
  }

  @Override
  public byte @Nullable [] read(String id, int maxBytes) throws IOException {
    ObjectLoader content = objects.open(ObjectId.fromString(id));
    return content.getSize() > maxBytes ? null : content.getBytes(maxBytes);
  }

  @Override
  public void close() {
    objects.close();
    repository.close();
  }
}
