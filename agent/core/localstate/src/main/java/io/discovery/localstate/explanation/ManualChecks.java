package io.discovery.localstate.explanation;

import io.discovery.document.secret.CommandLine;
import io.discovery.document.shell.ShellWords;
import io.discovery.localstate.definition.CheckKind;
import java.util.ArrayList;
import java.util.List;

/**
 * Says how to repeat a check by hand. Arguments, URL, headers and body may hold secrets, so only a
 * reader who may read the definition gets the command; others get program or host, and the file.
 *
 * @param node on which the check runs
 * @param place where the check is declared; empty if no file declares it
 * @param showsSecrets whether the reader may read the definition
 */
record ManualChecks(String node, String place, boolean showsSecrets) {
  String script(CommandLine command) {
    return showsSecrets
        ? "run the check's command yourself, on " + node + ": " + ShellWords.of(command.reveal())
        : "run " + command.program() + " yourself" + whereToFind();
  }

  String http(CheckKind.Http http) {
    return showsSecrets
        ? "send the request yourself, on " + node + ": " + curl(http)
        : "send the request to " + http.url().origin() + " yourself" + whereToFind();
  }

  private String whereToFind() {
    return (place.isEmpty() ? "" : " (the check is declared in " + place + ")")
        + "; to see the whole command, run \"discovery why\" as root on "
        + node;
  }

  private static String curl(CheckKind.Http http) {
    String url = http.url().written().reveal().strip();
    // Without -g curl interprets braces and brackets as a pattern for several URLs.
    boolean pattern = url.chars().anyMatch(c -> "{}[]".indexOf(c) >= 0);
    List<String> words = new ArrayList<>(List.of("curl", pattern ? "-gi" : "-i"));
    if (http.tls().skipVerify()) {
      words.add("-k");
    }
    if (http.method().equals("HEAD")) {
      words.add("-I");
    } else if (!http.method().equals("GET") || !http.body().isEmpty()) {
      words.addAll(List.of("-X", http.method()));
    }
    http.header()
        .reveal()
        .forEach((name, values) ->
            values.forEach(value -> words.addAll(List.of("-H", name + ": " + value))));
    if (!http.body().isEmpty()) {
      words.addAll(List.of("--data-raw", http.body().reveal()));
    }
    words.add(url);
    return ShellWords.of(words);
  }
}
