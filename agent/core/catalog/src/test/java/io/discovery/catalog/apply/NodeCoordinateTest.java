package io.discovery.catalog.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.History;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.registry.NodeCoordinate;
import io.discovery.catalog.registry.Service;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Network coordinates of nodes without an agent. */
class NodeCoordinateTest {
  private static final NodeCoordinate HERE = new NodeCoordinate(List.of(0.25, 0.0), 1.5, 0, 1e-5);
  private static final Command UPDATE_COORDINATE = new Command.UpdateCoordinate("Router", HERE);

  private static Snapshot withRouter() {
    Snapshot raised = Apply.configured(Snapshot.EMPTY, 1, 2);
    return Apply.apply(raised, 2, 0, History.register("router", Service.of("a", "web", 80))).next();
  }

  private static @Nullable NodeCoordinate coordinate(Snapshot snapshot) {
    return Objects.requireNonNull(snapshot.registry().findNode("router")).coordinate();
  }

  @Test
  void aCoordinateIsStoredUntilTheNodeIsRemoved_andChangesNoTopic() {
    Snapshot before = withRouter();
    ApplyResult located = Apply.apply(before, 3, 0, UPDATE_COORDINATE);
    assertEquals(HERE, coordinate(located.next()));
    assertEquals(List.of(), List.copyOf(located.changed()));
    for (Topic topic : List.of(new Topic.Nodes(), new Topic.OfNode("router"))) {
      assertEquals(before.indexOf(topic), located.next().indexOf(topic));
    }
    Command again = History.register("router", Service.of("a", "web", 81));
    assertEquals(HERE, coordinate(Apply.apply(located.next(), 4, 0, again).next()));
    Snapshot gone = Apply.apply(located.next(), 4, 0, new Command.DeregisterNode("router")).next();
    assertNull(coordinate(Apply.apply(gone, 5, 0, again).next()));
  }

  @Test
  void theCoordinateOfAnUnknownNodeIsNotStored() {
    Snapshot before = withRouter();
    Command unknown = new Command.UpdateCoordinate("unknown", HERE);
    assertSame(before.registry(), Apply.apply(before, 3, 0, unknown).next().registry());
  }

  @Test
  void snapshotsAndRestoresContainCoordinates() {
    Snapshot located = Apply.apply(withRouter(), 3, 0, UPDATE_COORDINATE).next();
    assertEquals(located, History.readBack(located));
    assertEquals(HERE, coordinate(located.with(ReindexedState.at(9, located.registry()))));
  }

  @Test
  void theCommandIsDecodedAsItWasEncoded() {
    assertEquals(UPDATE_COORDINATE, History.readBack(UPDATE_COORDINATE));
  }
}
