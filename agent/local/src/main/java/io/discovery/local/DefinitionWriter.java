package io.discovery.local;

import io.discovery.catalog.registry.Service;
import io.discovery.catalog.registry.ServiceAddress;
import io.discovery.document.JsonStreams;
import io.discovery.localstate.definition.AnnouncePolicy;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.ResultHandling;
import io.discovery.localstate.definition.ServiceDefinition;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JsonGenerator;

/**
 * Writes definitions in the format of definition files (Consul's JSON), so that reading them back
 * gives equal definitions. Pure.
 */
public final class DefinitionWriter {

  private DefinitionWriter() {}

  /** Writes the members of an object. */
  interface Members {
    void to(JsonGenerator json);
  }

  /** Declares a service with its checks. */
  public static byte[] service(ServiceDefinition definition) {
    return line("service", json -> service(json, definition));
  }

  /** Declares a check. */
  static byte[] check(CheckDefinition check) {
    return line("check", json -> check(json, check));
  }

  /** An object with one key, whose value is an object as well; without a newline. */
  static byte[] line(String key, Members value) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (JsonGenerator json = JsonStreams.generator(bytes, null)) {
      json.writeStartObject();
      json.writeObjectPropertyStart(key);
      value.to(json);
      json.writeEndObject();
      json.writeEndObject();
    }
    return bytes.toByteArray();
  }

  private static void service(JsonGenerator json, ServiceDefinition definition) {
    Service service = definition.service();
    json.writeStringProperty("id", service.id());
    json.writeStringProperty("name", service.name());
    strings(json, "tags", service.tags());
    json.writeStringProperty("address", service.address());
    json.writeNumberProperty("port", service.port());
    json.writeObjectPropertyStart("tagged_addresses");
    for (Map.Entry<String, ServiceAddress> role : service.taggedAddresses().entrySet()) {
      json.writeObjectPropertyStart(role.getKey());
      json.writeStringProperty("address", role.getValue().address());
      json.writeNumberProperty("port", role.getValue().port());
      json.writeEndObject();
    }
    json.writeEndObject();
    json.writeObjectPropertyStart("meta");
    for (Map.Entry<String, String> pair : service.meta().entrySet()) {
      json.writeStringProperty(pair.getKey(), pair.getValue());
    }
    json.writeEndObject();
    json.writeObjectPropertyStart("weights");
    json.writeNumberProperty("passing", service.weights().passing());
    json.writeNumberProperty("warning", service.weights().warning());
    json.writeEndObject();
    json.writeBooleanProperty("enable_tag_override", service.enableTagOverride());
    if (definition.announce() != AnnouncePolicy.AT_ONCE) {
      json.writeStringProperty("announce", definition.announce().word());
    }
    json.writeArrayPropertyStart("checks");
    for (CheckDefinition check : definition.checks()) {
      json.writeStartObject();
      check(json, check);
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private static void check(JsonGenerator json, CheckDefinition check) {
    json.writeStringProperty("id", check.id());
    json.writeStringProperty("name", check.name());
    json.writeStringProperty("notes", check.notes());
    json.writeStringProperty("service_id", check.serviceId());
    json.writeStringProperty("status", check.initialStatus().wireName());
    CheckKindWriter.write(json, check.kind());
    if (check.kind().runs()) {
      json.writeStringProperty("interval", seconds(check.interval()));
      json.writeStringProperty("timeout", seconds(check.timeout()));
    }
    if (!check.handling().equals(ResultHandling.DEFAULT)) {
      handling(json, check.handling());
    }
  }

  private static void handling(JsonGenerator json, ResultHandling handling) {
    json.writeNumberProperty("success_before_passing", handling.successBeforePassing());
    json.writeNumberProperty("failures_before_warning", handling.failuresBeforeWarning());
    json.writeNumberProperty("failures_before_critical", handling.failuresBeforeCritical());
    json.writeStringProperty("retry_interval", seconds(handling.retryInterval()));
    json.writeStringProperty(
        "deregister_critical_service_after", seconds(handling.deregisterAfter()));
    json.writeNumberProperty("output_max_size", handling.outputMaxSize());
    json.writeNumberProperty("low_flap_threshold", handling.flaps().low());
    json.writeNumberProperty("high_flap_threshold", handling.flaps().high());
    json.writeBooleanProperty("hold_while_flapping", handling.flaps().hold());
  }

  static void strings(JsonGenerator json, String key, List<String> values) {
    json.writeArrayPropertyStart(key);
    for (String value : values) {
      json.writeString(value);
    }
    json.writeEndArray();
  }

  /** Exact to the nanosecond: {@code 90s}, {@code 0.25s}. */
  static String seconds(Duration duration) {
    BigDecimal exact =
        BigDecimal.valueOf(duration.toSeconds()).add(BigDecimal.valueOf(duration.toNanosPart(), 9));
    return (exact.signum() == 0 ? "0" : exact.stripTrailingZeros().toPlainString()) + "s";
  }
}
