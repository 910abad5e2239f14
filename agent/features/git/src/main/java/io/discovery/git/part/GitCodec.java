package io.discovery.git.part;

import io.discovery.catalog.codec.KvCodec;
import io.discovery.catalog.kv.KvEntry;
import io.discovery.catalog.kv.KvStore;
import io.discovery.catalog.values.Versioned;
import io.discovery.catalog.wire.SnapshotRecord;
import io.discovery.git.wire.GitWire;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePSet;

/** Converts Git sources and their commands to and from the messages of {@code git.proto}. */
final class GitCodec {
  private GitCodec() {}

  static GitWire.Change encode(GitCommands command) {
    GitWire.Change.Builder change = GitWire.Change.newBuilder().setSource(command.source());
    switch (command) {
      case GitCommands.Stage c -> {
        GitWire.Stage.Builder stage =
            GitWire.Stage.newBuilder().setTermStart(c.termStart()).setPart(c.part());
        c.changes().forEach(each -> stage.addKeys(encode(each.key(), each.value())));
        change.setStage(stage);
      }
      case GitCommands.Publish c ->
          change.setPublish(
              GitWire.Publish.newBuilder()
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

  static GitCommands decode(GitWire.Change m) {
    String source = m.getSource();
    return switch (m.getCommandCase()) {
      case STAGE ->
          new GitCommands.Stage(
              source,
              m.getStage().getTermStart(),
              m.getStage().getPart(),
              m.getStage().getKeysList().stream().map(GitCodec::decode).toList());
      case PUBLISH -> {
        GitWire.Publish p = m.getPublish();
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

  static long recordCount(GitState git) {
    long count = 0;
    for (GitSource each : git.sources().values()) {
      count += 1L + each.owned().byName().size() + each.staged().changes().byName().size();
    }
    return count;
  }

  /** One stream for each part of each source, so that the records are made when they are needed. */
  static Stream<Stream<SnapshotRecord>> records(GitState git) {
    return git.sources().entrySet().stream().flatMap(GitCodec::records);
  }

  private static Stream<Stream<SnapshotRecord>> records(Map.Entry<String, GitSource> named) {
    GitSource source = named.getValue();
    GitWire.Source.Builder begin =
        GitWire.Source.newBuilder()
            .setRevision(encode(source.revision()))
            .setIndex(source.index())
            .setStagedParts(source.staged().parts());
    GitSource.Reported problem = source.problem();
    if (problem != null) {
      begin.setProblem(encode(problem.what()).setSince(problem.sinceMillis()));
    }
    Stream<GitWire.Stored.Builder> owned =
        source.owned().byName().values().stream()
            .map(k -> encode(k.key(), source.edited().contains(k.key()) ? k.value() : null))
            .map(key -> GitWire.Stored.newBuilder().setOwned(key));
    Stream<GitWire.Stored.Builder> staged =
        source.staged().changes().byName().values().stream()
            .map(k -> GitWire.Stored.newBuilder().setStaged(encode(k.key(), k.value())));
    return Stream.of(Stream.of(GitWire.Stored.newBuilder().setBegin(begin)), owned, staged)
        .map(part ->
            part.map(each ->
                SnapshotRecord.newBuilder()
                    .setGit(each.setSource(named.getKey()).build().toByteString())
                    .build()));
  }

  /**
   * Adds a record of a snapshot.
   *
   * @param store all keys of that snapshot
   */
  static GitState plus(GitState git, GitWire.Stored m, KvStore store) {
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

  private static GitSource decode(GitWire.Source m) {
    GitProblem problem = decode(m.getProblem());
    return new GitSource(
        decode(m.getRevision()),
        m.getIndex(),
        GitSource.Keys.NONE,
        TreePSet.empty(),
        problem == null ? null : new GitSource.Reported(problem, m.getProblem().getSince()),
        new GitSource.Staged(m.getStagedParts(), GitSource.Keys.NONE));
  }

  private static GitWire.Key.Builder encode(String key, byte @Nullable [] value) {
    GitWire.Key.Builder m = GitWire.Key.newBuilder().setKey(key);
    return value == null ? m : m.setValue(KvCodec.wrap(value));
  }

  private static GitKey decode(GitWire.Key m) {
    return new GitKey(m.getKey(), m.hasValue() ? m.getValue().toByteArray() : null);
  }

  private static GitWire.Revision.Builder encode(GitRevision r) {
    return GitWire.Revision.newBuilder()
        .setCommit(r.commit())
        .setAuthor(r.author())
        .setTime(r.timeMillis())
        .setSubject(r.subject())
        .setPrefix(r.prefix())
        .setMapping(r.mapping());
  }

  private static GitRevision decode(GitWire.Revision m) {
    return new GitRevision(
        m.getCommit(), m.getAuthor(), m.getTime(), m.getSubject(), m.getPrefix(), m.getMapping());
  }

  private static GitWire.Problem.Builder encode(@Nullable GitProblem p) {
    return p == null
        ? GitWire.Problem.newBuilder()
        : GitWire.Problem.newBuilder()
            .setKind(p.kind())
            .setCommit(p.commit())
            .setFile(p.file())
            .setLine(p.line())
            .setText(p.text());
  }

  private static @Nullable GitProblem decode(GitWire.Problem m) {
    return m.getKind().isEmpty()
        ? null
        : new GitProblem(m.getKind(), m.getCommit(), m.getFile(), m.getLine(), m.getText());
  }
}
