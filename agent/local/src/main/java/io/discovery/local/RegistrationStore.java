package io.discovery.local;

import io.discovery.document.DocumentException;
import io.discovery.document.Fields;
import io.discovery.document.JsonDocument;
import io.discovery.document.Problems;
import io.discovery.localstate.Input;
import io.discovery.localstate.Output;
import io.discovery.localstate.checkpoint.Resumption;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.Declaration;
import io.discovery.localstate.definition.Declared;
import io.discovery.localstate.definition.DefinitionPermissions;
import io.discovery.localstate.definition.ServiceDefinition;
import io.discovery.localstate.intervention.Intervention;
import io.discovery.localstate.parser.DefinitionParser;
import io.discovery.localstate.parser.ParseResult;
import io.discovery.os.FileFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * Registrations over the API and operators' interventions, in {@code registrations.jsonl} of the
 * data directory. Each has one line, in the format of definition files. A later line replaces an
 * earlier one with the same id, and {@code {"gone": {"service": "web"}}} removes it. There is one
 * file for all, because appending a line takes a fraction of the time that a new file needs.
 *
 * <p>A change is durable when its method returns. A line that cannot be read is reported and left
 * in the file. All methods block; one thread at a time.
 */
public final class RegistrationStore {
  /** Obsolete lines that are tolerated, in addition to as many as there are current lines. */
  private static final int MAX_OBSOLETE = 1000;

  private static final String SERVICE = "service";
  private static final String CHECK = "check";
  private static final String INTERVENTION = "intervention";
  private static final String GONE = "gone";

  private final Path dataDirectory;
  private final DefinitionPermissions trust;
  private final Journal journal;

  /** Current lines when the journal was last rewritten, and lines appended since. */
  private int current;

  private int appended;

  /**
   * The stored data.
   *
   * @param unreadable a message for each line that is skipped
   */
  public record Stored(
      List<ServiceDefinition> services,
      List<CheckDefinition> checks,
      List<Intervention> interventions,
      List<String> unreadable) {
    Stored() {
      this(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    }

    /** The input for the local state, at that time of the wall clock in milliseconds. */
    Input.Restored at(long wallClock, Resumption resumption) {
      return new Input.Restored(services, checks, interventions, wallClock, resumption);
    }
  }

  /**
   * Reads and writes nothing yet.
   *
   * @param scriptChecks whether registrations over the API may contain commands; if this is no
   *     longer allowed, stored registrations with commands are skipped
   */
  public RegistrationStore(Path dataDirectory, boolean scriptChecks) {
    this.dataDirectory = dataDirectory;
    this.trust = DefinitionPermissions.overApi(scriptChecks);
    this.journal = new Journal(dataDirectory.resolve("registrations.jsonl"));
  }

  Path dataDirectory() {
    return dataDirectory;
  }

  /** Reads all stored data. Lines that cannot be read are reported in the result. */
  public Stored read() {
    Stored stored = new Stored();
    try {
      for (Journal.Line line : currentLines().values()) {
        String source = journal.file() + ":" + line.number();
        try {
          read(source, line, stored);
        } catch (IOException e) {
          stored.unreadable().add(skipped(e));
        }
      }
    } catch (IOException e) {
      stored.unreadable().add(skipped(e));
    }
    return stored;
  }

  private static String skipped(IOException why) {
    return "cannot restore a saved API registration: "
        + FileFailure.why(why)
        + "; correct that line of the file and restart the agent, or remove the line and repeat the"
        + " registration";
  }

  /** The current lines by their subject; lines of an unknown format are included. */
  private SequencedMap<String, Journal.Line> currentLines() throws IOException {
    SequencedMap<String, Journal.Line> lines = new LinkedHashMap<>();
    for (Journal.Line line : journal.read()) {
      try {
        Fields fields = fields("", line);
        Fields gone = fields.child(GONE);
        if (gone == null) {
          String subject = subject(fields, line);
          lines.remove(subject);
          lines.put(subject, line);
        } else {
          for (String kind : List.of(SERVICE, CHECK, INTERVENTION)) {
            lines.remove(subject(kind, gone.text(kind, "")));
          }
        }
      } catch (DocumentException e) {
        if (line.ended()) {
          lines.put(subject(line), line);
        }
        // Otherwise the agent ended during the write, so no caller was told that it is stored.
      }
    }
    return lines;
  }

  private static Fields fields(String source, Journal.Line line) throws DocumentException {
    return Fields.of(JsonDocument.readObject(source, line.text()), new Problems(source));
  }

  private static String subject(Fields fields, Journal.Line line) {
    for (String kind : List.of(SERVICE, CHECK)) {
      Fields definition = fields.child(kind);
      if (definition != null) {
        return subject(kind, definition.text("id", definition.text("name", "")));
      }
    }
    Fields intervention = fields.child(INTERVENTION);
    return intervention == null
        ? subject(line)
        : subject(InterventionJson.read(intervention).key());
  }

  private static String subject(String kind, String id) {
    return kind + " " + id;
  }

  /** The subject of a change; a later change replaces an earlier one with the same subject. */
  static String subject(Output.Storing change) {
    return switch (change) {
      case Output.Storing.PutService put -> subject(SERVICE, put.service().service().id());
      case Output.Storing.PutCheck put -> subject(CHECK, put.check().id());
      case Output.Storing.PutIntervention put -> subject(put.intervention().key());
      case Output.Storing.DropService drop -> subject(SERVICE, drop.id());
      case Output.Storing.DropCheck drop -> subject(CHECK, drop.id());
      case Output.Storing.DropIntervention drop -> subject(drop.key());
    };
  }

  private static String subject(Intervention.Key key) {
    return subject(INTERVENTION, key.checkId());
  }

  private static String subject(Journal.Line unknown) {
    return "line " + unknown.number();
  }

  private void read(String source, Journal.Line line, Stored into) throws IOException {
    try {
      Fields fields = fields(source, line);
      Fields intervention = fields.child(INTERVENTION);
      if (intervention != null) {
        Intervention read = InterventionJson.read(intervention);
        if (!fields.problems().none()) {
          throw new IOException(fields.problems().all().getFirst().toString());
        }
        into.interventions().add(read);
        return;
      }
    } catch (DocumentException e) {
      throw new IOException(e.problem().toString(), e);
    }
    switch (DefinitionParser.stored(source, line.text(), trust)) {
      case ParseResult.Accepted<Declared> accepted -> {
        Declaration declaration = accepted.value().declaration();
        into.services().addAll(declaration.services());
        into.checks().addAll(declaration.checks());
      }
      case ParseResult.Refused<Declared> refused ->
          throw new IOException(refused.problems().getFirst().toString());
    }
  }

  /** Makes changes durable; several changes together take less time than one after the other. */
  public void apply(List<Output.Storing> changes) throws IOException {
    List<byte[]> lines = new ArrayList<>();
    for (Output.Storing change : changes) {
      lines.add(line(change));
    }
    if (journal.isUnchanged() && appended < current + MAX_OBSOLETE) {
      journal.add(lines);
      appended += lines.size();
      return;
    }
    List<byte[]> all = new ArrayList<>();
    for (Journal.Line line : currentLines().values()) {
      all.add(line.text());
    }
    all.addAll(lines);
    journal.replace(all);
    current = all.size();
    appended = 0;
  }

  private static byte[] line(Output.Storing change) {
    return switch (change) {
      case Output.Storing.PutService put -> DefinitionWriter.service(put.service());
      case Output.Storing.PutCheck put -> DefinitionWriter.check(put.check());
      case Output.Storing.PutIntervention put -> InterventionJson.write(put.intervention());
      case Output.Storing.DropService drop -> gone(SERVICE, drop.id());
      case Output.Storing.DropCheck drop -> gone(CHECK, drop.id());
      case Output.Storing.DropIntervention drop -> gone(INTERVENTION, drop.key().checkId());
    };
  }

  private static byte[] gone(String kind, String id) {
    return DefinitionWriter.line(GONE, json -> json.writeStringProperty(kind, id));
  }
}
