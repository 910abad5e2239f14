package io.discovery.simulator.answers;

import io.discovery.backend.CatalogAccess;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Service;
import io.discovery.local.CommandOutcomes;
import io.discovery.localstate.Input;
import io.discovery.localstate.LocalState;
import io.discovery.localstate.LocalView;
import io.discovery.localstate.Output;
import io.discovery.localstate.Settings;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.localstate.definition.Declaration;
import io.discovery.localstate.definition.ServiceDefinition;
import io.discovery.runtime.Loop;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The local state with its anti-entropy, fed as {@code LocalLoop} does. Checks see the truth. */
final class LocalServices {
  private static final Duration INTERVAL = Duration.ofSeconds(5);

  private final HostProcess process;
  private final CatalogAccess catalog;
  private final Function<Command, CompletionStage<CatalogAccess.Applied>> writer;
  private final LocalState state;
  private final Loop timer;
  private LocalView view = new LocalView(new TreeMap<>(), new TreeMap<>());

  LocalServices(
      HostProcess process,
      CatalogAccess catalog,
      Function<Command, CompletionStage<CatalogAccess.Applied>> writer,
      CompletionStage<?> ready) {
    this.process = process;
    this.catalog = catalog;
    this.writer = writer;
    Host host = process.host;
    Service builtIn = Service.of(ServerAgent.SERVICE, ServerAgent.SERVICE, 8300);
    Declaration own = host.server ? declare(builtIn, List.of()) : Declaration.NONE;
    state =
        new LocalState(
            new Settings(host.node(), own, Duration.ZERO, process.random().below(1 << 30)));
    timer =
        process.scheduler.loop(
            "local",
            () -> {
              step(new Input.TimePassed());
              return Loop.UNTIL_WOKEN;
            });
    SortedMap<String, Declaration> files = new TreeMap<>();
    host.instances.forEach(each -> files.put(each.service + ".json", declare(each.service)));
    step(new Input.Restored(List.of(), List.of()));
    step(new Input.FilesInEffect(files));
    var _ = ready.thenRun(() -> process.after(0, this::watch));
  }

  private static Declaration declare(String name) {
    CheckDefinition check =
        new CheckDefinition(
            name,
            "port",
            "",
            name,
            CheckStatus.CRITICAL,
            new CheckKind.Tcp("localhost", 80),
            INTERVAL,
            INTERVAL);
    return declare(Service.of(name, name, 80), List.of(check));
  }

  private static Declaration declare(Service service, List<CheckDefinition> checks) {
    return new Declaration(List.of(new ServiceDefinition(service, checks)), List.of());
  }

  LocalView view() {
    return view;
  }

  private void step(Input input) {
    Output output = state.step(process.scheduler.nanos(), input);
    view = output.view();
    output.start().forEach(run -> process.after(Site.MILLI, () -> check(run)));
    output.submit().forEach(this::submit);
    output.notices().forEach(each -> process.log(each::text));
    timer.wakeWithin(process.scheduler.until(output.wakeAt()));
  }

  private void check(Output.Run run) {
    boolean works =
        process.host.instances.stream()
            .anyMatch(each -> each.service.equals(run.check().serviceId()) && each.works());
    step(new Input.Finished(run.number(), works ? CheckStatus.PASSING : CheckStatus.CRITICAL, ""));
  }

  private void submit(Output.Submission submission) {
    process.log(() -> "submits " + submission.command());
    var _ =
        writer
            .apply(submission.command())
            .whenComplete(
                (applied, failure) ->
                    process.after(
                        0,
                        () -> {
                          Snapshot _ = readEntry();
                          step(
                              new Input.Settled(
                                  submission.number(), CommandOutcomes.of(applied, failure)));
                        }));
  }

  private Snapshot readEntry() {
    Snapshot snapshot = catalog.published().snapshot();
    step(new Input.CatalogEntry(snapshot.index(), snapshot.registry().node(process.host.name)));
    return snapshot;
  }

  private void watch() {
    Topic own = new Topic.OfNode(process.host.name);
    var _ = catalog.watch(own, readEntry().indexOf(own), () -> process.after(0, this::watch));
  }
}
