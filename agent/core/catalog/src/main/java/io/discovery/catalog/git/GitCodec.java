package io.discovery.catalog.git;

import io.discovery.catalog.Command;
import io.discovery.catalog.GitCommands;
import io.discovery.catalog.Versioned;
import io.discovery.catalog.kv.KvCodec;
import io.discovery.catalog.kv.KvEntry;
import io.discovery.catalog.kv.KvStore;
import io.discovery.catalog.wire.Git;
import io.discovery.catalog.wire.SnapshotRecord;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePSet;

/** Converts Git sources and their commands to and from the messages of {@code git.proto}. */
public final class GitCodec {
  private GitCodec() {}

  public static Git.Change encode(Command.Git command) {
    Git.Change.Builder change = Git.Change.newBuilder().setSource(command.source());
    switch (command) {
      case GitCommands.Stage c -> {
        Git.Stage.Builder stage =
            Git.Stage.newBuilder().setTermStart(c.termStart()).setPart(c.part());
        c.changes().forEach(each -> stage.addKeys(encode(each.key(), each.value())));
        change.setStage(stage);
      }
      case GitCommands.Publish c ->
          change.setPublish(
              Git.Publish.newBuilder()
                  .setTermStart(c.termStart())
                  .setParts(c.parts())
                  .setBaseIndex(c.baseIndex())
                  .setRevision(encode(c.revision()))
                  .setOverwrite(c.overwrite()));
      case GitCommands.Report c -> change.setReport(encode(c.problem()));
      case GitCommands.Reset _ -> change.setReset(true);
      case GitCommands.Forget _ -> change.setForget(true);
    }
    return change.build();
  }

  public static Command decode(Git.Change m) {
    String source = m.getSource();
    return switch (m.getCommandCase()) {
      case STAGE ->
          new GitCommands.Stage(
              source,
              m.getStage().getTermStart(),
              m.getStage().getPart(),
              m.getStage().getKeysList().stream().map(GitCodec::decode).toList());
      case PUBLISH -> {
        Git.Publish p = m.getPublish();
        yield new GitCommands.Publish(
            source,
            p.getTermStart(),
            p.getParts(),
            p.getBaseIndex(),
            decode(p.getRevision()),
            p.getOverwrite());
      }
      case REPORT -> new GitCommands.Report(source, decode(m.getReport()));
      case RESET -> new GitCommands.Reset(source);
      case FORGET -> new GitCommands.Forget(source);
      case COMMAND_NOT_SET ->
          throw new IllegalArgumentException(
              "the change was written by a newer version of discovery");
    };
  }

  public static long recordCount(GitState git) {
    long count = 0;
    for (GitSource each : git.sources().values()) {
      count += 1L + each.owned().byName().size() + each.staged().changes().byName().size();
    }
    return count;
  }

  /** One stream for each part of each source, so that the records are made when they are needed. */
  public static Stream<Stream<SnapshotRecord>> records(GitState git) {
    return git.sources().entrySet().stream().flatMap(GitCodec::records);
  }

  private static Stream<Stream<SnapshotRecord>> records(Map.Entry<String, GitSource> named) {
    GitSource source = named.getValue();
    Git.Source.Builder begin =
        Git.Source.newBuilder()
            .setRevision(encode(source.revision()))
            .setIndex(source.index())
            .setStagedParts(source.staged().parts());
    GitSource.Reported problem = source.problem();
    if (problem != null) {
      begin.setProblem(encode(problem.what()).setSince(problem.sinceMillis()));
    }
    Stream<Git.Stored.Builder> owned =
        source.owned().byName().values().stream()
            .map(k -> encode(k.key(), source.edited().contains(k.key()) ? k.value() : null))
            .map(key -> Git.Stored.newBuilder().setOwned(key));
    Stream<Git.Stored.Builder> staged =
        source.staged().changes().byName().values().stream()
            .map(k -> Git.Stored.newBuilder().setStaged(encode(k.key(), k.value())));
    return Stream.of(Stream.of(Git.Stored.newBuilder().setBegin(begin)), owned, staged)
        .map(
            part ->
                part.map(
                    each ->
                        SnapshotRecord.newBuilder()
                            .setGit(each.setSource(named.getKey()))
                            .build()));
  }

  /**
   * Adds a record of a snapshot.
   *
   * @param store all keys of that snapshot
   */
  public static GitState plus(GitState git, Git.Stored m, KvStore store) {
    GitSource source = git.sources().get(m.getSource());
    if ((source == null) != m.hasBegin() || git.sources().size() > GitState.MAX_SOURCES) {
      throw new IllegalArgumentException(
          "the snapshot has too many Git sources, or their records are in the wrong order");
    }
    source = git.source(m.getSource());
    GitSource next =
        switch (m.getContentCase()) {
          case BEGIN -> decode(m.getBegin());
          case OWNED -> plusOwned(source, decode(m.getOwned()), store);
          case STAGED ->
              source.with(
                  new GitSource.Staged(
                      source.staged().parts(),
                      source.staged().changes().plus(decode(m.getStaged()))));
          case CONTENT_NOT_SET ->
              throw new IllegalArgumentException(
                  "the snapshot contains data from a newer version of discovery");
        };
    return git.with(m.getSource(), next);
  }

  private static GitSource plusOwned(GitSource source, GitKey key, KvStore store) {
    if (key.value() != null) {
      return source.with(source.owned().plus(key), source.edited()).compared(key.key(), store);
    }
    Versioned<KvEntry> stored = store.find(key.key());
    if (stored == null) {
      throw new IllegalArgumentException("snapshot lacks a key of a Git source");
    }
    GitKey same = new GitKey(stored.value().key(), stored.value().value());
    return source.with(source.owned().plus(same), source.edited());
  }

  private static GitSource decode(Git.Source m) {
    GitProblem problem = decode(m.getProblem());
    return new GitSource(
        decode(m.getRevision()),
        m.getIndex(),
        GitSource.Keys.NONE,
        TreePSet.empty(),
        problem == null ? null : new GitSource.Reported(problem, m.getProblem().getSince()),
        new GitSource.Staged(m.getStagedParts(), GitSource.Keys.NONE));
  }

  private static Git.Key.Builder encode(String key, byte @Nullable [] value) {
    Git.Key.Builder m = Git.Key.newBuilder().setKey(key);
    return value == null ? m : m.setValue(KvCodec.wrap(value));
  }

  private static GitKey decode(Git.Key m) {
    return new GitKey(m.getKey(), m.hasValue() ? m.getValue().toByteArray() : null);
  }

  private static Git.Revision.Builder encode(GitRevision r) {
    return Git.Revision.newBuilder()
        .setCommit(r.commit())
        .setAuthor(r.author())
        .setTime(r.timeMillis())
        .setSubject(r.subject())
        .setPrefix(r.prefix())
        .setMapping(r.mapping());
  }

  private static GitRevision decode(Git.Revision m) {
    return new GitRevision(
        m.getCommit(), m.getAuthor(), m.getTime(), m.getSubject(), m.getPrefix(), m.getMapping());
  }

  private static Git.Problem.Builder encode(@Nullable GitProblem p) {
    return p == null
        ? Git.Problem.newBuilder()
        : Git.Problem.newBuilder()
            .setKind(p.kind())
            .setCommit(p.commit())
            .setFile(p.file())
            .setLine(p.line())
            .setText(p.text());
  }

  private static @Nullable GitProblem decode(Git.Problem m) {
    return m.getKind().isEmpty()
        ? null
        : new GitProblem(m.getKind(), m.getCommit(), m.getFile(), m.getLine(), m.getText());
  }
}
