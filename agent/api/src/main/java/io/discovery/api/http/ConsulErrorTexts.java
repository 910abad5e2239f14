package io.discovery.api.http;

import io.discovery.document.Problem;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The words with which the handlers of Consul 1.8 refuse a request body. Clients recognise errors
 * by them, so they precede the explanation.
 */
public final class ConsulErrorTexts {
  static final String UNDECODED = "Request decode failed";

  private ConsulErrorTexts() {}

  /**
   * Answers 400 with one line for each problem.
   *
   * @param words returns Consul's words for a problem, or an empty text
   */
  public static HttpProblem refusal(List<Problem> problems, Function<Problem, String> words) {
    return HttpProblem.bad(lines(problems, words));
  }

  /** The text of a {@link #refusal}. */
  public static String lines(List<Problem> problems, Function<Problem, String> words) {
    return problems.stream()
        .map(
            each -> words.apply(each).isEmpty() ? each.toString() : words.apply(each) + ": " + each)
        .distinct()
        .collect(Collectors.joining("\n"));
  }

  /** For {@code /v1/agent/service/register}. */
  public static String ofService(Problem problem) {
    String key = problem.key();
    if (key.startsWith("check")) {
      return key.endsWith(".status")
          ? "Status for checks must 'passing', 'warning', 'critical'"
          : ofDefinition(problem);
    }
    return switch (key.replaceFirst("\\..*", "")) {
      case "name" -> isMissing(problem) ? "Missing service name" : "";
      case "address" -> "Invalid service address";
      case "meta" -> "Invalid Service Meta";
      case "weights" -> "Invalid Weights";
      default -> UNDECODED;
    };
  }

  /** For {@code /v1/agent/check/register}. */
  public static String ofCheck(Problem problem) {
    return switch (problem.key()) {
      case "name" -> isMissing(problem) ? "Missing check name" : "";
      case "status" -> "Bad check status";
      case "" -> problem.kind() == Problem.Kind.UNKNOWN_KIND ? ofDefinition(problem) : UNDECODED;
      default -> ofDefinition(problem);
    };
  }

  private static String ofDefinition(Problem problem) {
    if (problem.kind() == Problem.Kind.COMMAND_NOT_ALLOWED) {
      return "Scripts are disabled on this agent from remote calls";
    }
    return problem.kind() == Problem.Kind.INVALID_DURATION ? UNDECODED : "Invalid check";
  }

  /** For {@code /v1/catalog/register} and {@code deregister}. */
  public static String ofRegistration(Problem problem) {
    return switch (problem.key()) {
      case "Node" -> isMissing(problem) ? "Must provide node" : "";
      case "ID" -> "Bad node ID";
      case "Service.Service" -> isMissing(problem) ? "Must provide service name" : "";
      default -> "";
    };
  }

  /**
   * For an operation of {@code /v1/txn}. Consul reports these problems with the operation's
   * position, and refuses the whole body for any other.
   */
  public static String ofOperation(Problem problem) {
    String key = problem.key().substring(problem.key().indexOf('.') + 1);
    if (problem.kind() == Problem.Kind.UNKNOWN_KIND) {
      return "unknown " + key.replace(".Verb", " verb");
    }
    if (problem.kind() == Problem.Kind.INVALID_UUID) {
      return "Bad node ID";
    }
    return switch (isMissing(problem) ? key : "") {
      case "KV.Key" -> "Must provide key";
      case "Node.Node", "Node.Node.Node" -> "Must provide node";
      case "Service.Node", "Check.Check", "Check.Check.Node" -> "Missing node registration";
      case "Check.Check.CheckID" -> "Missing check";
      case "Service.Service", "Service.Service.Service" -> "Must provide service name";
      default -> "";
    };
  }

  private static boolean isMissing(Problem problem) {
    return problem.value().isEmpty() || problem.value().equals("\"\"");
  }
}
