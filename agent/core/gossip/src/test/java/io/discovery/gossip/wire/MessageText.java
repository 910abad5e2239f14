package io.discovery.gossip.wire;

import io.discovery.gossip.message.Endpoint;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Formats messages with all their bytes: equal text means equal content. */
final class MessageText {
  private MessageText() {}

  static String of(@Nullable Object value) {
    return switch (value) {
      case null -> "nothing";
      case byte[] bytes -> "0x" + HexFormat.of().formatHex(bytes);
      case double[] numbers -> Arrays.toString(numbers);
      case Endpoint endpoint -> endpoint.toString();
      case List<?> list -> list.stream().map(MessageText::of).toList().toString();
      case Map<?, ?> map -> new TreeMap<>(map).toString();
      case Record all ->
          all.getClass().getSimpleName()
              + Stream.of(all.getClass().getRecordComponents())
                  .map(part -> part.getName() + "=" + of(valueOf(all, part)))
                  .collect(Collectors.joining(", ", "[", "]"));
      default -> value.toString();
    };
  }

  private static @Nullable Object valueOf(Record all, RecordComponent part) {
    try {
      return part.getAccessor().invoke(all);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(e.getMessage(), e);
    }
  }
}
