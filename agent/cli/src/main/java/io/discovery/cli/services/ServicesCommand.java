package io.discovery.cli.services;

import io.discovery.api.http.PercentEncoding;
import io.discovery.api.json.Json;
import io.discovery.api.json.Json.OmitEmpty;
import io.discovery.catalog.registry.ServiceAddress;
import io.discovery.command.ApiClient;
import io.discovery.command.ApiException;
import io.discovery.command.ApiVerb;
import io.discovery.command.JsonValues;
import io.discovery.command.VerbGroup;
import io.discovery.document.Value;
import io.discovery.document.ValueJson;
import io.discovery.os.HostPort;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code services}: registers services with the local agent, for scripts. */
@Command(
    name = "services",
    description = {
      "Registers services with the local agent or deregisters them.",
      "For a permanent service, you do not need this command: put a definition file into a"
          + " directory that the agent reads with -config-dir."
    },
    subcommands = {ServicesCommand.Deregister.class, ServicesCommand.Register.class})
public final class ServicesCommand extends VerbGroup {

  /** Returns the services that definition files declare, unchanged. */
  static List<Value> in(List<Path> files) {
    List<Value> found = new ArrayList<>();
    for (Path file : files) {
      Value content = DocumentFile.read(file);
      int before = found.size();
      Value single = JsonValues.member(content, "service");
      if (single != null) {
        found.add(single);
      }
      if (JsonValues.member(content, "services") instanceof Value.Arr list) {
        found.addAll(list.items());
      }
      if (found.size() == before) {
        throw new ApiException("Error: " + file + " has neither \"service\" nor \"services\"");
      }
    }
    return found;
  }

  @Command(
      name = "deregister",
      description = {
        "Deregisters the services in the given files, or one service by its id.",
        "Run it against the same agent that registered the services."
      })
  static final class Deregister extends ApiVerb {

    @Parameters(arity = "0..*", paramLabel = "FILE")
    private List<Path> files = new ArrayList<>();

    @Option(names = "-id", description = "The service's id.")
    private String id = "";

    @Override
    protected void run() {
      if (files.isEmpty() == id.isEmpty()) {
        throw new ApiException(
            files.isEmpty()
                ? "Service deregistration requires at least one argument or -id. Pass a definition"
                    + " file, or -id with the id of the service."
                : "Service deregistration requires either files or -id, not both.");
      }
      if (files.isEmpty()) {
        deregister(id);
        return;
      }
      for (Value service : in(files)) {
        String own = JsonValues.text(service, "id");
        deregister(own.isEmpty() ? JsonValues.text(service, "name") : own);
      }
    }

    private void deregister(String service) {
      ApiClient agent = client();
      String id = PercentEncoding.encode(service);
      // Deregistering an unknown service succeeds, so a mistyped id is reported here.
      boolean known = agent.send("GET", "/v1/agent/service/" + id).status() != 404;
      agent.put("/v1/agent/service/deregister/" + id);
      String result = known ? "Deregistered service: " : "Not registered with this agent: ";
      println(result + service);
    }
  }

  @Command(
      name = "register",
      description = {
        "Registers the services in the given files, or one service that the options describe.",
        "They stay registered until you run \"discovery services deregister\"."
      })
  static final class Register extends ApiVerb {

    @Parameters(arity = "0..*", paramLabel = "FILE")
    private List<Path> files = new ArrayList<>();

    @Option(names = "-name", description = "The service's name.")
    private String name = "";

    @Option(names = "-id", description = "The service's id, default its name.")
    private String id = "";

    @Option(names = "-port", description = "The service's port.")
    private int port;

    @Option(names = "-address", description = "The service's address. Default: the node's address.")
    private String address = "";

    @Option(names = "-tag", paramLabel = "<tag>", description = "A tag; may be repeated.")
    private List<String> tags = new ArrayList<>();

    @Option(names = "-meta", paramLabel = "<key=value>", description = "Metadata; may be repeated.")
    private Map<String, String> meta = new LinkedHashMap<>();

    @Option(
        names = "-tagged-address",
        paramLabel = "<role=host[:port]>",
        description = "A further address, such as wan=198.51.100.7:80; may be repeated.")
    private Map<String, String> taggedAddresses = new LinkedHashMap<>();

    @Override
    protected void run() {
      if (files.isEmpty() == name.isEmpty()) {
        throw new ApiException(
            files.isEmpty()
                ? "Service registration requires at least one argument or flags. Pass a definition"
                    + " file, or options such as -name and -port."
                : "Service registration requires either files or flags, not both.");
      }
      if (files.isEmpty()) {
        register(name, definition());
        return;
      }
      for (Value service : in(files)) {
        register(JsonValues.text(service, "name"), ValueJson.compact(service, Integer.MAX_VALUE));
      }
    }

    private void register(String service, String body) {
      client().put("/v1/agent/service/register", body);
      println("Registered service: " + service);
    }

    private String definition() {
      record Definition(
          String name,
          String id,
          int port,
          String address,
          List<String> tags,
          @OmitEmpty Map<String, ServiceAddress> taggedAddresses,
          Map<String, String> meta) {}
      Map<String, ServiceAddress> addresses = new LinkedHashMap<>();
      taggedAddresses.forEach((role, given) -> addresses.put(role, address(given)));
      Definition all =
          new Definition(name, id.isEmpty() ? name : id, port, address, tags, addresses, meta);
      return new String(Json.write(all), StandardCharsets.UTF_8);
    }

    private static ServiceAddress address(String given) {
      HostPort at =
          given.matches("([^:]+|\\[.+]):[0-9]{1,5}") ? HostPort.of(given) : new HostPort(given, 0);
      return new ServiceAddress(at.host(), at.port());
    }
  }
}
