package io.discovery.local;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.registry.ServiceAddress;
import io.discovery.localstate.definition.AnnouncePolicy;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.ResultHandling;
import io.discovery.localstate.definition.ServiceDefinition;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Writes definitions in the format of definition files (Consul's JSON), so that reading them back
 * gives equal definitions. Pure.
 */
public final class DefinitionWriter {
  private static final JsonFactory JSON = new JsonFactory();

  private DefinitionWriter() {}

  /** Writes the members of an object. */
  interface Members {
    void to(JsonGenerator json) throws IOException;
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
    try (JsonGenerator json = JSON.createGenerator(bytes)) {
      json.writeStartObject();
      json.writeObjectFieldStart(key);
      value.to(json);
      json.writeEndObject();
      json.writeEndObject();
    } catch (IOException e) {
      throw new UncheckedIOException("writing to memory failed", e);
    }
    return bytes.toByteArray();
  }

  private static void service(JsonGenerator json, ServiceDefinition definition) throws IOException {
    Service service = definition.service();
    json.writeStringField("id", service.id());
    json.writeStringField("name", service.name());
    strings(json, "tags", service.tags());
    json.writeStringField("address", service.address());
    json.writeNumberField("port", service.port());
    json.writeObjectFieldStart("tagged_addresses");
    for (Map.Entry<String, ServiceAddress> role : service.taggedAddresses().entrySet()) {
      json.writeObjectFieldStart(role.getKey());
      json.writeStringField("address", role.getValue().address());
      json.writeNumberField("port", role.getValue().port());
      json.writeEndObject();
    }
    json.writeEndObject();
    json.writeObjectFieldStart("meta");
    for (Map.Entry<String, String> pair : service.meta().entrySet()) {
      json.writeStringField(pair.getKey(), pair.getValue());
    }
    json.writeEndObject();
    json.writeObjectFieldStart("weights");
    json.writeNumberField("passing", service.weights().passing());
    json.writeNumberField("warning", service.weights().warning());
    json.writeEndObject();
    json.writeBooleanField("enable_tag_override", service.enableTagOverride());
    if (definition.announce() != AnnouncePolicy.AT_ONCE) {
      json.writeStringField("announce", definition.announce().word());
    }
    json.writeArrayFieldStart("checks");
    for (CheckDefinition check : definition.checks()) {
      json.writeStartObject();
      check(json, check);
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private static void check(JsonGenerator json, CheckDefinition check) throws IOException {
    json.writeStringField("id", check.id());
    json.writeStringField("name", check.name());
    json.writeStringField("notes", check.notes());
    json.writeStringField("service_id", check.serviceId());
    json.writeStringField("status", check.initialStatus().wireName());
    CheckKindWriter.write(json, check.kind());
    if (check.kind().runs()) {
      json.writeStringField("interval", seconds(check.interval()));
      json.writeStringField("timeout", seconds(check.timeout()));
    }
    if (!check.handling().equals(ResultHandling.DEFAULT)) {
      handling(json, check.handling());
    }
  }

  private static void handling(JsonGenerator json, ResultHandling handling) throws IOException {
    json.writeNumberField("success_before_passing", handling.successBeforePassing());
    json.writeNumberField("failures_before_warning", handling.failuresBeforeWarning());
    json.writeNumberField("failures_before_critical", handling.failuresBeforeCritical());
    json.writeStringField("retry_interval", seconds(handling.retryInterval()));
    json.writeStringField("deregister_critical_service_after", seconds(handling.deregisterAfter()));
    json.writeNumberField("output_max_size", handling.outputMaxSize());
    json.writeNumberField("low_flap_threshold", handling.flaps().low());
    json.writeNumberField("high_flap_threshold", handling.flaps().high());
    json.writeBooleanField("hold_while_flapping", handling.flaps().hold());
  }

  static void strings(JsonGenerator json, String key, List<String> values) throws IOException {
    json.writeArrayFieldStart(key);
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
