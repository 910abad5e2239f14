package io.discovery.config.keys;

import io.discovery.config.address.InterfaceAddress;
import io.discovery.config.schema.ConfigException;
import io.discovery.os.AddressRange;
import io.discovery.os.FileFailure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The templates of go-sockaddr, with which one configuration of Consul fits many hosts. A template
 * is a pipeline: a function that lists addresses, filters, and a function that prints them. Go's
 * variables and loops are not supported.
 */
final class AddressTemplate {
  private static final Pattern ACTION = Pattern.compile("\\{\\{-?(.*?)-?}}");

  /** A string in either of Go's quotes, a pipe, or a word. */
  private static final Pattern TOKEN =
      Pattern.compile("\"((?:[^\"\\\\]|\\\\.)*+)\"|`([^`]*)`|(\\|)|[^\\s|]+");

  private final List<InterfaceAddress> host;

  AddressTemplate(List<InterfaceAddress> host) {
    this.host = host;
  }

  static boolean isTemplate(String value) {
    return value.contains("{{");
  }

  /** Expands the templates in the value of a key with the addresses of this host. */
  static String expand(String key, String value) throws ConfigException {
    if (!isTemplate(value)) {
      return value;
    }
    try {
      return new AddressTemplate(InterfaceAddress.ofHost()).expand(value);
    } catch (IOException e) {
      throw new ConfigException(
          key
              + " is an address template, but the machine's addresses cannot be listed ("
              + FileFailure.why(e)
              + ")",
          "write an IP address");
    } catch (IllegalArgumentException e) {
      throw new ConfigException(
          key + " \"" + value + "\": " + e.getMessage(),
          "write an IP address, or a template as described in"
              + " docs/reference/configuration.md");
    }
  }

  /** Refuses with {@link IllegalArgumentException}. */
  String expand(String value) {
    return ACTION
        .matcher(value)
        .replaceAll(found -> Matcher.quoteReplacement(evaluate(found.group(1))));
  }

  private String evaluate(String pipeline) {
    List<List<String>> calls = calls(pipeline);
    List<String> first = calls.getFirst();
    if (calls.size() == 1 && first.getFirst().matches("Get(Private|Public|Interface)IPs?")) {
      List<InterfaceAddress> found = addresses(first);
      return print(found, first.getFirst().endsWith("s") ? found.size() : 1, " ");
    }
    List<InterfaceAddress> selected = interfaces(first.getFirst());
    for (List<String> call : calls.subList(1, Math.max(1, calls.size() - 1))) {
      selected = transform(selected, call);
    }
    List<String> last = calls.getLast();
    if (last.equals(List.of("attr", "address"))) {
      return print(selected, 1, "");
    }
    if (last.size() == 3 && last.subList(0, 2).equals(List.of("join", "address"))) {
      return print(selected, selected.size(), last.getLast());
    }
    throw new IllegalArgumentException(
        "the template does not end with `attr \"address\"` or `join \"address\" \" \"`");
  }

  private static List<List<String>> calls(String pipeline) {
    List<List<String>> calls = new ArrayList<>(List.of(new ArrayList<>()));
    Matcher token = TOKEN.matcher(pipeline);
    while (token.find()) {
      if (token.group(3) != null) {
        calls.add(new ArrayList<>());
      } else if (token.group(1) != null) {
        calls.getLast().add(token.group(1).replaceAll("\\\\(.)", "$1"));
      } else {
        calls.getLast().add(token.group(2) != null ? token.group(2) : token.group());
      }
    }
    if (calls.contains(List.<String>of())) {
      throw new IllegalArgumentException("the template has an empty step in its pipeline");
    }
    return calls;
  }

  private static String print(List<InterfaceAddress> addresses, int most, String separator) {
    if (addresses.isEmpty()) {
      throw new IllegalArgumentException("no address of this machine matches the template");
    }
    return String.join(
        separator, addresses.stream().limit(most).map(InterfaceAddress::text).toList());
  }

  private List<InterfaceAddress> addresses(List<String> call) {
    if (!call.getFirst().startsWith("GetInterface")) {
      return interfaces(call.getFirst().replaceFirst("IPs?", "Interfaces"));
    }
    if (call.size() != 2) {
      throw new IllegalArgumentException(call.getFirst() + " needs the name of an interface");
    }
    return host.stream()
        .filter(selector("name", call.getLast()).and(InterfaceAddress::isForwardable))
        .sorted(order("type,size"))
        .toList();
  }

  private List<InterfaceAddress> interfaces(String function) {
    Stream<InterfaceAddress> usable =
        host.stream()
            .filter(each -> each.up() && each.isForwardable())
            .sorted(order("default,type,size"));
    return switch (function) {
      case "GetAllInterfaces" -> host;
      case "GetDefaultInterfaces" -> host.stream().filter(InterfaceAddress::isDefault).toList();
      case "GetPrivateInterfaces" -> usable.filter(InterfaceAddress::isPrivate).toList();
      case "GetPublicInterfaces" -> usable.filter(each -> !each.isPrivate()).toList();
      default -> throw unsupported(function);
    };
  }

  private static List<InterfaceAddress> transform(List<InterfaceAddress> given, List<String> call) {
    Stream<InterfaceAddress> all = given.stream();
    return switch (call.getFirst() + "/" + (call.size() - 1)) {
      case "include/2" -> all.filter(selector(call.get(1), call.get(2))).toList();
      case "exclude/2" -> all.filter(selector(call.get(1), call.get(2)).negate()).toList();
      case "sort/1" -> all.sorted(order(call.get(1))).toList();
      case "limit/1" -> all.limit(Integer.parseUnsignedInt(call.get(1))).toList();
      default -> throw unsupported(String.join(" ", call));
    };
  }

  private static Predicate<InterfaceAddress> selector(String by, String value) {
    Stream<String> parts = Stream.of(value.toLowerCase(Locale.ROOT).split("\\|", -1));
    return switch (by) {
      case "name" -> matching(InterfaceAddress::name, value);
      case "address" -> matching(InterfaceAddress::text, value);
      case "network" -> parts.map(AddressTemplate::network).reduce(_ -> false, Predicate::or);
      case "type" -> parts.map(AddressTemplate::property).reduce(_ -> false, Predicate::or);
      case "flag", "flags" ->
          parts.map(AddressTemplate::property).reduce(_ -> true, Predicate::and);
      default -> throw unsupported(by);
    };
  }

  private static Predicate<InterfaceAddress> matching(
      Function<InterfaceAddress, String> text, String expression) {
    Pattern pattern = Pattern.compile(expression);
    return each -> pattern.matcher(text.apply(each)).find();
  }

  private static Predicate<InterfaceAddress> network(String text) {
    AddressRange range = AddressRange.parse(text);
    return each -> range.contains(each.address());
  }

  private static Predicate<InterfaceAddress> property(String name) {
    return switch (name) {
      case "ip" -> _ -> true;
      case "ipv4" -> InterfaceAddress::isIpv4;
      case "ipv6" -> each -> !each.isIpv4();
      case "up" -> InterfaceAddress::up;
      case "down" -> each -> !each.up();
      case "forwardable" -> InterfaceAddress::isForwardable;
      case "loopback" -> each -> each.address().isLoopbackAddress();
      default -> throw unsupported(name);
    };
  }

  private static Comparator<InterfaceAddress> order(String criteria) {
    Comparator<InterfaceAddress> all = (_, _) -> 0;
    for (String criterion : criteria.replace(" ", "").split(",", -1)) {
      Comparator<InterfaceAddress> next =
          switch (criterion.replaceFirst("^[+-]", "")) {
            case "default" -> Comparator.comparing(each -> !each.isDefault());
            case "type" -> Comparator.comparing(each -> !each.isIpv4());
            case "private" -> Comparator.comparing(each -> !each.isPrivate());
            case "size" -> Comparator.comparingInt(InterfaceAddress::bits);
            case "name" -> Comparator.comparing(InterfaceAddress::name);
            case "address" ->
                Comparator.comparing(each -> each.address().getAddress(), Arrays::compareUnsigned);
            default -> throw unsupported(criterion);
          };
      all = all.thenComparing(criterion.startsWith("-") ? next.reversed() : next);
    }
    return all;
  }

  private static IllegalArgumentException unsupported(String what) {
    return new IllegalArgumentException("\"" + what + "\" is not supported in a template");
  }
}
