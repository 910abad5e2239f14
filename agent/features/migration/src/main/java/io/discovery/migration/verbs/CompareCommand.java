package io.discovery.migration.verbs;

import io.discovery.api.json.Json;
import io.discovery.command.ApiClient;
import io.discovery.command.ApiException;
import io.discovery.command.ApiVerb;
import io.discovery.command.FormatOption;
import io.discovery.command.Response;
import io.discovery.document.secret.Secret;
import io.discovery.document.url.HttpUrl;
import io.discovery.migration.consul.ConsulClient;
import io.discovery.migration.consul.ConsulFailure;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.core.type.TypeReference;

/** {@code compare}: whether clients get the same answers from Consul and from discovery. */
@Command(
    name = "compare",
    description = {
      "Asks Consul and discovery for each DNS name and for the health of each"
          + " service, and prints the differences.",
      "Exits with 1 if an answer differs. The service \"consul\", which lists the"
          + " servers, is not compared."
    })
public final class CompareCommand extends ApiVerb {
  /** A difference must last this long; the mirror takes about a second to follow a change. */
  private static final Duration SETTLE = Duration.ofSeconds(3);

  private record Self(@Nullable DnsSettings debugConfig) {}

  private record DnsSettings(String dnsDomain, String dnsPort) {}

  private record Difference(String question, List<String> details) {}

  private record Result(
      int compared,
      List<Difference> differences,
      List<String> truncated,
      List<String> refusedNames) {}

  @Mixin private FormatOption format;

  @Mixin private ConsulAccess access;

  @Option(
      names = "-with",
      required = true,
      paramLabel = "<address>",
      description = "Address of a Consul agent, such as http://127.0.0.1:8500.")
  private String with;

  @Option(
      names = "-consul-dns-addr",
      paramLabel = "<address>",
      description =
          "Consul's DNS as host:port. Default: the host of -with, and that agent's DNS port.")
  private @Nullable String consulDns;

  @Option(
      names = "-dns-addr",
      paramLabel = "<address>",
      description =
          "discovery's DNS as host:port. Default: the host of -http-addr, and that agent's DNS"
              + " port.")
  private @Nullable String ourDns;

  @Option(
      names = "-domain",
      paramLabel = "<domain>",
      description = "DNS domain of the compared names. Default: Consul's domain.")
  private @Nullable String domain;

  @Override
  protected void run() {
    format.requireKnown();
    ApiClient ours = ConsulAccess.requireDiscovery(client());
    ConsulClient consul = access.client(with);
    try {
      consul.requireConsul();
    } catch (ConsulFailure e) {
      throw failed(e);
    }
    Comparison.Api theirs =
        path -> {
          try {
            return consul.get(path, CompareCommand::requireJson);
          } catch (ConsulFailure e) {
            throw failed(e);
          }
        };

    String option = "-consul-dns-addr";
    try (DnsProbe theirNames = probe(consulDns, consul.address(), theirs, option);
        DnsProbe ourNames = probe(ourDns, ours.address(), ours::get, "-dns-addr")) {
      String zone = domain != null ? domain : settings(theirs, "-domain").dnsDomain();
      report(
          new Comparison(
              new Comparison.Side(theirs, theirNames),
              new Comparison.Side(ours::get, ourNames),
              zone.replaceAll("^\\.|\\.$", "")));
    }
  }

  private void report(Comparison comparison) {
    List<Comparison.Question> all = comparison.questions();
    List<Comparison.Question> suspects =
        all.stream().filter(each -> !each.differences().get().isEmpty()).toList();
    if (!suspects.isEmpty()) {
      LockSupport.parkNanos(SETTLE.toNanos());
    }
    List<Difference> differences =
        suspects.stream()
            .map(each -> new Difference(each.title(), each.differences().get()))
            .filter(each -> !each.details().isEmpty())
            .toList();
    Result result =
        new Result(
            all.size(),
            differences,
            List.copyOf(comparison.truncated()),
            List.copyOf(comparison.refusedNames()));
    format.print(result, () -> print(result));
    failIf(!differences.isEmpty());
  }

  private void print(Result result) {
    for (Difference each : result.differences()) {
      show(each.question());
      each.details().forEach(line -> show("  " + line));
    }
    for (String name : result.truncated()) {
      println("The answer for " + name + " is too long to be compared.");
    }
    for (String name : result.refusedNames()) {
      show("Consul's API cannot look up the service " + name + "; it is not compared.");
    }
    int differing = result.differences().size();
    out()
        .printf(
            "%s%d of %d answers differ.%n",
            differing == 0 ? "" : "\n", differing, result.compared());
  }

  private static DnsProbe probe(
      @Nullable String given, String httpAddress, Comparison.Api api, String option) {
    if (given != null) {
      if (!given.matches(".+:[0-9]+")) {
        throw new ApiException(option + " has no port; write host:port, such as 127.0.0.1:8600.");
      }
      return new DnsProbe(ConsulAccess.url(given), option);
    }
    if (httpAddress.startsWith("unix:")) {
      throw new ApiException(
          "The agent's DNS address cannot be derived from a Unix socket; specify " + option + ".");
    }
    String port = settings(api, option).dnsPort();
    if (!port.matches("[1-9][0-9]{0,4}")) {
      throw new ApiException(
          "The agent at %s serves no DNS; specify a DNS address with %s."
              .formatted(httpAddress, option));
    }
    String host = ConsulAccess.url(httpAddress).host();
    return new DnsProbe(
        new HttpUrl(
            false, Secret.EMPTY, host, Integer.parseInt(port), Secret.of("/"), Secret.EMPTY),
        option);
  }

  private static DnsSettings settings(Comparison.Api api, String option) {
    try {
      DnsSettings settings = api.get("/v1/agent/self").as(Self.class).debugConfig();
      return settings == null ? new DnsSettings("", "") : settings;
    } catch (ApiException e) {
      throw new ApiException(
          e.getMessage()
              + " To compare without asking the agent for its DNS settings, specify "
              + option
              + ".");
    }
  }

  private static Response requireJson(Response response) {
    var _ = response.as(new TypeReference<Optional<Json.Raw>>() {});
    return response;
  }

  private static ApiException failed(ConsulFailure e) {
    String message = "Cannot compare: " + e.getMessage() + ".";
    return e.isOfName() ? new Comparison.RefusedName(message) : new ApiException(message);
  }
}
