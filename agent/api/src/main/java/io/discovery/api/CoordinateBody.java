package io.discovery.api;

import io.discovery.catalog.Command;
import io.discovery.catalog.NodeCoordinate;
import io.discovery.document.DocumentException;
import io.discovery.document.Fields;
import io.discovery.document.JsonDocument;
import io.discovery.document.Problems;
import io.discovery.document.Value;
import io.discovery.gossip.coordinate.CoordinateSpace;
import java.util.ArrayList;
import java.util.List;

/** Reads the body of {@code /v1/coordinate/update}. */
final class CoordinateBody {
  private static final String NUMBER = "write a finite number";

  private final String datacenter;

  CoordinateBody(String datacenter) {
    this.datacenter = datacenter;
  }

  /** The command that stores the coordinate of a node; refuses with {@link HttpProblem}. */
  Command read(byte[] body) {
    try {
      Problems problems = new Problems(BodyProblems.SOURCE);
      Fields fields = Fields.of(JsonDocument.readObject(BodyProblems.SOURCE, body), problems);
      Dispatcher.requireDatacenter(fields.text("Datacenter", ""), datacenter);
      String node = fields.text("Node", "");
      if (node.isEmpty()) {
        fields.refuse("Node", "is missing", "write the name of the node");
      }
      Fields coordinate = fields.child("Coord");
      if (coordinate == null) {
        fields.refuse("Coord", "is missing", "write the coordinate of the node");
        throw BodyProblems.of(problems.all());
      }
      Command command =
          new Command.UpdateCoordinate(
              node,
              new NodeCoordinate(
                  vector(coordinate),
                  real(coordinate, "Error"),
                  real(coordinate, "Adjustment"),
                  real(coordinate, "Height")));
      fields.finishLeniently();
      if (!problems.none()) {
        throw BodyProblems.of(problems.all());
      }
      return command;
    } catch (DocumentException e) {
      throw ConsulErrorTexts.refusal(List.of(e.problem()), _ -> ConsulErrorTexts.UNDECODED);
    }
  }

  private static List<Double> vector(Fields coordinate) {
    List<Double> vector = new ArrayList<>();
    if (coordinate.raw("Vec") instanceof Value.Arr list) {
      list.items().forEach(each -> vector.add(real(each)));
    }
    if (vector.size() != CoordinateSpace.DIMENSIONS
        || !vector.stream().allMatch(Double::isFinite)) {
      coordinate.refuse(
          "Vec",
          "is an incompatible coordinate",
          "write " + CoordinateSpace.DIMENSIONS + " finite numbers");
    }
    return vector;
  }

  private static double real(Fields coordinate, String key) {
    Value value = coordinate.raw(key);
    double number = value == null ? 0 : real(value);
    if (!Double.isFinite(number)) {
      coordinate.refuse(key, "is not a finite number", NUMBER);
    }
    return number;
  }

  /** The number, or NaN for any other value, which is then refused because it is not finite. */
  private static double real(Value value) {
    return value instanceof Value.Num number ? Double.parseDouble(number.digits()) : Double.NaN;
  }
}
