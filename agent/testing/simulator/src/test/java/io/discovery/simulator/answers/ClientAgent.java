package io.discovery.simulator.answers;

import io.discovery.agent.dns.DiskCopy;
import io.discovery.agent.dns.StoredAnswers;
import io.discovery.backend.access.AccessConfig;
import io.discovery.backend.access.AgentTokens;
import io.discovery.client.RemoteCatalog;
import io.discovery.client.ServerDirectory;
import io.discovery.runtime.Scheduler;
import io.discovery.simulator.disk.SimulatedDisk;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The parts of a client agent from its calls to DNS. */
final class ClientAgent implements AgentProcess {
  private static final String FILE = "dns-cache";

  private record Directory(List<String> servers) implements ServerDirectory {
    @Override
    public void onChange(Runnable changed) {}
  }

  private record OnDisk(SimulatedDisk disk) implements DiskCopy.Storage {
    @Override
    public @Nullable InputStream open() {
      return disk.names().contains(FILE) ? new ByteArrayInputStream(disk.bytes(FILE)) : null;
    }

    @Override
    public void replace(byte[] content) {
      disk.put(FILE, content);
    }
  }

  private final HostProcess process;

  ClientAgent(HostProcess process) throws IOException {
    this.process = process;
    Site site = process.site;
    Host host = process.host;
    Scheduler scheduler = process.scheduler;
    AccessConfig access = site.access(host);
    RemoteCatalog catalog =
        new RemoteCatalog(
            scheduler,
            scheduler.shared(),
            process.connections,
            new Directory(site.servers.stream().map(each -> each.address).toList()),
            host.name,
            MAX_STALE,
            new RemoteCatalog.Access(
                access.settings(true), site.mode, new AgentTokens(access.acl(), Path.of(""))));
    DiskCopy copy =
        new DiskCopy(scheduler, new OnDisk(host.disk), Host.DATACENTER, List.of(), catalog);
    copy.start();
    LocalServices local = new LocalServices(process, catalog, catalog::submit, catalog.ready());
    new DnsClient(
            process,
            catalog,
            catalog.identities(),
            new StoredAnswers.Host(catalog, copy::lastKnown, host.node(), local::view, Set.of()))
        .start();
  }

  @Override
  public HostProcess process() {
    return process;
  }
}
