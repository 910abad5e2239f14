package io.discovery.catalog.change;

import static io.discovery.catalog.History.register;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.History;
import io.discovery.catalog.QueryCommands;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.TopicView;
import io.discovery.catalog.apply.RestoreSource;
import io.discovery.catalog.queries.PreparedQuery;
import io.discovery.catalog.queries.QuerySelection;
import io.discovery.catalog.queries.QueryState;
import io.discovery.catalog.queries.QueryTemplate;
import io.discovery.catalog.registry.Service;
import io.discovery.invariant.Invariant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Prepared queries in the replicated state. */
class PreparedQueryTest {
  private static final QueryTemplate TEMPLATE = new QueryTemplate(true, "", false);

  private final History history = new History();

  @BeforeEach
  void twoServers() {
    history.apply(register("s1", Service.of("web", "web", 80)));
    history.apply(register("s2", Service.of("db", "db", 5432)));
  }

  private static QuerySelection selection(
      String service, int nearest, boolean merge, String... datacenters) {
    return new QuerySelection(
        service,
        nearest,
        List.of(datacenters),
        merge,
        true,
        List.of("disk"),
        "_agent",
        List.of("!old"),
        new TreeMap<>(Map.of("rack", "r1")),
        new TreeMap<>(Map.of("color", "blue")),
        false,
        new TreeSet<>(List.of("Tags")));
  }

  private static PreparedQuery query(
      String name, String service, String session, QueryTemplate template, String file) {
    return new PreparedQuery(
        "id-" + name, name, session, "", template, selection(service, 2, true, "x"), "9s", 9, file);
  }

  private static PreparedQuery query(String name, String service) {
    return query(name, service, "", QueryTemplate.NONE, "");
  }

  private static PreparedQuery ofFile(String name, String service) {
    return query(name, service, "", QueryTemplate.NONE, "/q.json");
  }

  /** Applies the command as a server does that reads it from the log. */
  private Command.Result apply(Command command) {
    assertEquals(command, History.readBack(command));
    return history.apply(command).result();
  }

  private void done(Command command) {
    assertInstanceOf(Command.Result.Done.class, apply(command));
  }

  private String refusal(Command command) {
    return assertInstanceOf(Command.Result.Refused.class, apply(command)).why();
  }

  private void declare(String server, PreparedQuery... queries) {
    done(new QueryCommands.Declare(server, List.of(queries), List.of()));
  }

  private String serviceOf(String labels) {
    PreparedQuery found = history.now().queries().resolve(labels);
    return found == null ? "none" : found.selection().service();
  }

  @Test
  void snapshotsAndRestoresKeepQueries() {
    done(new Command.SessionCreate(History.session("s", "s1")));
    done(new QueryCommands.Create(query("bound", "web", "s", TEMPLATE, "").withTokenHash("ab")));
    declare("s1", ofFile("declared", "db"));
    Snapshot saved = history.now();
    assertEquals(saved.queries(), History.readBack(saved).queries());

    done(new QueryCommands.Delete("id-bound"));
    done(new QueryCommands.Create(query("later", "web")));
    RestoreSource.commands(saved, 50).forEach(this::done);
    assertEquals(saved.queries().names(), history.now().queries().names());
    assertEquals(saved.queries().declarations(), history.now().queries().declarations());
    assertEquals(history.now().index(), history.now().indexOf(new Topic.Queries()));
    done(new Command.SessionDestroy("s"));
    assertEquals("none", serviceOf("bound"));
  }

  @Test
  void aQueryEndsWithTheNodeOfItsSession() {
    done(new Command.SessionCreate(History.session("s", "s1")));
    done(new Command.SessionCreate(History.session("s0", "s2")));
    done(new QueryCommands.Create(query("a", "web", "s", QueryTemplate.NONE, "")));
    done(new QueryCommands.Create(query("b", "web", "s0", QueryTemplate.NONE, "")));
    ApplyResult removed = history.apply(new Command.DeregisterNode("s1"));
    assertTrue(removed.changed().contains(new Topic.Queries()));
    assertEquals(List.of("id-b"), List.copyOf(history.now().queries().byId().keySet()));
  }

  @Test
  void aDnsNameResolvesByIdNameLongestPrefixAndRfc2782() {
    done(new QueryCommands.Create(query("geo", "short-${name.suffix}", "", TEMPLATE, "")));
    done(new QueryCommands.Create(query("geo-db", "long-${name.suffix}", "", TEMPLATE, "")));
    done(new QueryCommands.Create(query("geo-d", "exact")));
    done(new QueryCommands.Create(query("_old._tcp", "literal")));
    assertEquals("exact", serviceOf("id-geo-d"));
    assertEquals("none", serviceOf("id-geo"));
    assertEquals("exact", serviceOf("geo-d"));
    assertEquals("short--dx", serviceOf("geo-dx"));
    assertEquals("long-1", serviceOf("geo-db1"));
    assertEquals("long-1", serviceOf("_geo-db1._tcp"));
    assertEquals("literal", serviceOf("_old._tcp"));
    done(new QueryCommands.Create(query("", "${name.full}", "", TEMPLATE, "")));
    assertEquals("web", serviceOf("_web._tcp"));
  }

  @Test
  void aChangedFileTakesEffectAtOnceAndOlderFilesDoNotUndoIt() {
    declare("s1", ofFile("q", "web"));
    declare("s2", ofFile("q", "web"));
    declare("s1", ofFile("q", "db"));
    assertTrue(
        QueryChange.isDeclared(
            history.now(),
            new QueryCommands.Declare("s2", List.of(ofFile("q", "web")), List.of())));
    declare("s2", ofFile("q", "web"), ofFile("other", "web"));
    assertEquals("db", serviceOf("q"));
  }

  @Test
  void aQueryStaysUntilNoRegisteredServerDeclaresIt() {
    declare("s1", ofFile("q", "web"));
    declare("s2", ofFile("q", "web"));
    declare("removed", ofFile("q", "web"));
    declare("s1");
    done(new QueryCommands.Declare("s2", List.of(), List.of("/q.json")));
    assertEquals("web", serviceOf("q"));
    declare("s2");
    assertEquals("none", serviceOf("q"));
  }

  @Test
  void aFileTakesOverTheQueryOfTheApiWithItsId() {
    done(new QueryCommands.Create(query("q", "web")));
    declare("s1", ofFile("Q", "db"));
    assertEquals("db", serviceOf("id-q"));
    assertTrue(refusal(new QueryCommands.Delete("id-q")).contains("declared in /q.json on s1"));
    assertTrue(refusal(new QueryCommands.Update(query("q", "web"))).contains("change it there"));
    done(new Command.DeregisterNode("s1"));
    done(new QueryCommands.Delete("id-q"));
  }

  @Test
  void theNumberAndSizeOfQueriesAreLimited() {
    String huge = "x".repeat(QueryState.MAX_BYTES);
    assertTrue(refusal(new QueryCommands.Create(query("q", huge))).contains("bytes"));
    for (int i = 0; i < QueryState.MAX_QUERIES; i++) {
      done(new QueryCommands.Create(query("q" + i, "web")));
    }
    assertTrue(refusal(new QueryCommands.Create(query("q", "web"))).contains("too many"));
    done(new QueryCommands.Update(query("q0", "db")));
  }

  @Test
  void aViewHasOneQueryWithoutTheHashOfItsToken() {
    done(new QueryCommands.Create(query("plain", "web")));
    done(new QueryCommands.Create(query("secret", "db").withTokenHash("abcd")));
    Topic plain = new Topic.OfQuery("plain");
    Topic secret = new Topic.OfQuery("secret");
    assertTrue(TopicView.of(history.now(), plain).registry().nodes().isEmpty());
    Snapshot view = TopicView.of(history.now(), secret);
    assertNull(view.queries().resolve("plain"));
    PreparedQuery shown = Invariant.present(view.queries().resolve("secret"), "the query");
    assertTrue(shown.hasToken());
    assertNotEquals("abcd", shown.tokenHash());
    assertEquals(1, view.registry().instances("db").size());

    long before = history.now().index();
    done(new Command.DeregisterService("s2", "db"));
    assertEquals(before, TopicView.mark(history.now(), plain));
    assertTrue(TopicView.mark(history.now(), secret) > before);
  }

  @Test
  void datacentersAreTriedByDistanceThenAsListed() {
    List<String> known = List.of("a", "b", "c", "d");
    assertEquals(
        List.of("a", "b", "d", "c"),
        selection("web", 2, false, "D", "unknown", "a", "c").otherDatacenters(known));
    assertEquals(List.of(), selection("web", 0, false).otherDatacenters(known));
    assertEquals(known, selection("web", 0, true).otherDatacenters(known));
    assertEquals(List.of("c"), selection("web", 0, true, "c").otherDatacenters(known));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "((a{999}){999}){999}",
        "((a{999}[)]){999}){999}",
        "((a{999}\\Q)\\E){999}){999}",
        "((a{999})(?i){999})(?i){999}",
        "((a{999})\\Q\\E{999})\\Q\\E{999}"
      })
  void nestedRepetitionsAreRefusedBeforeTheyAreCompiled(String regexp) {
    assertThrows(
        QueryTemplate.Invalid.class,
        () -> new QueryTemplate(true, regexp, false).variables("", ""));
  }

  @Test
  void repetitionsInSequenceAreAccepted() {
    QueryTemplate labels = new QueryTemplate(true, "^(\\w{1,63})-(\\w{1,63})-(\\w{1,63})$", false);
    assertFalse(labels.variables("", "a-b-c").groups().isEmpty());
  }

  @Test
  void namesAreUniqueInAnyCase() {
    done(new QueryCommands.Create(query("q", "web")));
    assertTrue(
        refusal(new QueryCommands.Create(query("Q", "db").withId("other")))
            .contains("existing query name"));
    assertEquals("web", serviceOf("q"));
  }

  @Test
  void onlyOneTemplateHasNoNameButManyQueries() {
    PreparedQuery all = query("", "web", "", TEMPLATE, "");
    done(new QueryCommands.Create(all));
    assertTrue(refusal(new QueryCommands.Create(all.withId("a"))).contains("empty name"));
    done(new QueryCommands.Create(query("", "db").withId("b")));
    done(new QueryCommands.Create(query("", "db").withId("c")));
  }

  @Test
  void aChangedFileIsNotDeclaredYet() {
    declare("s1", ofFile("q", "web"));
    assertFalse(
        QueryChange.isDeclared(
            history.now(), new QueryCommands.Declare("s1", List.of(ofFile("q", "db")), List.of())));
  }
}
