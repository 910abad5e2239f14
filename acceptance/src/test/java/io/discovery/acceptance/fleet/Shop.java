package io.discovery.acceptance.fleet;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.discovery.acceptance.Command.Finished;
import io.discovery.acceptance.Eventually;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Three machines that apply one manifest, and the commits that a test makes to it. */
final class Shop implements AutoCloseable {
  final ExecutorService threads = Executors.newCachedThreadPool();
  final List<Node> nodes;
  private final String good;

  /**
   * A client of a service.
   *
   * @param request a command, with {@code %s} for the address of an instance
   */
  record Client(String service, String request) {}

  /** Boots the machines NAME1 to NAME3, and runs no Puppet yet. */
  Shop(String name, Function<String, Node> boot, String code) throws IOException {
    good = manifest("shop-agent.pp") + code;
    nodes = IntStream.rangeClosed(1, 3).mapToObj(i -> boot.apply(name + i)).toList();
    commit(List.of());
  }

  static String manifest(String name) throws IOException {
    try (InputStream in = Objects.requireNonNull(Shop.class.getResourceAsStream("/" + name))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /** Makes the code the first one, with each text replaced by the one after it. */
  void commit(List<String> replacements) {
    String code = good;
    for (int i = 0; i < replacements.size(); i += 2) {
      if (!code.contains(replacements.get(i))) {
        throw new AssertionError("the manifest does not have: " + replacements.get(i));
      }
      code = code.replace(replacements.get(i), replacements.get(i + 1));
    }
    String committed = code;
    nodes.forEach(node -> node.write("/srv/site.pp", committed));
  }

  <T> List<T> onAll(Function<Node, T> action) {
    return nodes.stream()
        .map(node -> CompletableFuture.supplyAsync(() -> action.apply(node), threads))
        .toList()
        .stream()
        .map(CompletableFuture::join)
        .toList();
  }

  /** Runs Puppet on all machines at once. */
  List<PuppetRun> runAll() {
    return onAll(Shop::run);
  }

  static PuppetRun run(Node node) {
    Finished run =
        node.shell("LC_ALL=C.UTF-8 puppet apply --color=false --detailed-exitcodes /srv/site.pp");
    return new PuppetRun(run.status(), run.output());
  }

  static boolean isHeld(PuppetRun run) {
    return run.output().contains("Changes are held for");
  }

  /**
   * Brings the commit to all machines, by runs that wait for their turns. A catalog from before a
   * repair gets none, so a machine may need a second run.
   */
  void converge() {
    List<PuppetRun> runs =
        onAll(node -> {
          String code = node.read("/srv/site.pp");
          node.write("/srv/site.pp", code.replace("wait => '4s'", "wait => '3m'"));
          PuppetRun first = run(node).requireSuccess();
          return isHeld(first) ? run(node).requireSuccess() : first;
        });
    runs.forEach(run -> assertFalse(isHeld(run), run::output));
    nodes.getFirst().shell("discovery rolling status -wait 2m").requireSuccess();
  }

  /** What logrotate and a crash would do on every machine. */
  void reloadAndRestart(String unit) {
    onAll(node ->
        node.shell(
            "systemctl reload %1$s || true; systemctl restart %1$s || true".formatted(unit)));
  }

  /** How many machines are in DNS, and answer a client on the next machine. */
  long serving(Client client) {
    List<String> answers = nodes.getFirst().dig(client.service() + ".service.discovery", "A");
    return onAll(node -> answers.contains(node.address()) && answers(node, client)).stream()
        .filter(it -> it)
        .count();
  }

  private boolean answers(Node node, Client client) {
    Node next = nodes.get((nodes.indexOf(node) + 1) % nodes.size());
    return next.shell(client.request().formatted(node.address())).status() == 0;
  }

  void awaitServing(Client client, int least) {
    Eventually.await(
        least + " machines serve " + client.service(),
        () -> serving(client),
        count -> count >= least);
  }

  String status() {
    return nodes.getFirst().run("discovery", "rolling", "status").output();
  }

  @Override
  public void close() {
    threads.shutdownNow();
    nodes.forEach(Node::close);
  }
}
