package io.discovery.simulator.site;

import static io.discovery.simulator.site.HostProcess.current;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.checks.CheckResult;
import io.discovery.checks.CheckRun;
import io.discovery.command.ApiException;
import io.discovery.command.Response;
import io.discovery.local.puppet.PuppetRuns;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.notify.part.AlertMessage;
import io.discovery.raft.Limits;
import io.discovery.raft.log.DataDirectory;
import io.discovery.raft.log.Disk;
import io.discovery.raft.log.LogSizes;
import io.discovery.raft.log.LogStore;
import io.discovery.raft.log.ServerIdentity;
import io.discovery.rolling.RollingJson;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.net.NetSocket;
import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.WatchKey;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The network, the disk and the other programs of a {@link Host}. */
public final class HostCalls {
  /** Far below the shipped ones, so that a small site takes and sends snapshots. */
  private static final LogSizes SIZES = new LogSizes(16 << 10, 1 << 10, 4 << 20, 4 << 10);

  private static final Limits LIMITS = new Limits(30, 24 << 10, 50, 24 << 10, 4 << 10);

  private HostCalls() {}

  /** A call that no other method replaces must not leave the simulation. */
  @Instead({
    "SocketChannel.open",
    "ServerSocketChannel.open",
    "DatagramChannel.open",
    "Socket.connect",
    "DatagramSocket.connect",
    "Vertx.vertx",
    "ProcessRunner.run",
    "ProcessBuilder.start",
    "SelfExec.begin"
  })
  @SuppressWarnings("DoNotCallSuggester") // only rewritten classes call it
  public static void refuse() {
    throw current().site.fail("the agent uses a real socket or program");
  }

  @Instead({
    "ClientListeners.bindDnsEarly",
    "DnsServer.start",
    "AcceptLimit.keep",
    "FileChannel.force",
    "FileSystem.newWatchService",
    "WatchService.close",
    "ChildProcess.await"
  })
  public static void nothing() {}

  @Instead("EventLoops.create")
  public static Vertx vertx() {
    return current().loops.facade.as(VertxInternal.class);
  }

  @Instead("Vertx.currentContext")
  public static Context context() {
    return current().loops.facade.as(Context.class);
  }

  @Instead("NettyChannels.eventLoop")
  public static EventLoop eventLoop() {
    return current().loops.facade.as(EventLoop.class);
  }

  @Instead("NettyChannels.of")
  public static Channel channel(Object socket) {
    return TcpSocket.of((NetSocket) socket).channel.as(Channel.class);
  }

  @Instead("NettyChannels.abort")
  public static void abort(NetSocket socket) {
    var _ = socket.close();
  }

  @Instead("NettyChannels.move")
  public static void move(NetSocket socket, EventLoop to, Consumer<byte[]> reader) {
    TcpSocket.of(socket).reader = reader;
  }

  @Instead("Tls.waited")
  public static Duration noHandshake() {
    return Duration.ZERO;
  }

  /** Every process is root's. */
  @Instead({"SocketOwners.ofTcp", "SocketOwners.ofUdp"})
  public static long owner() {
    return 0;
  }

  @Instead("ClientListeners.http")
  public static void listen() {
    Objects.requireNonNull(current().host.agent).listening();
  }

  @Instead("ApiClient.send")
  public static Response request(
      Object client, String method, String target, byte @Nullable [] body) {
    Response response =
        current().host.request(method, target, body == null ? new byte[0] : body).join();
    if (response.status() == Host.NO_ANSWER.status()) {
      throw new ApiException("The agent does not answer.");
    }
    return response;
  }

  @Instead({"Boot.id", "Boot.idWithInit"})
  public static String boot() {
    return "boot " + current().host.boots;
  }

  /** The kernel releases the lock of a process that is killed. */
  @Instead("DataDirectory.take")
  public static DataDirectory take(Path path) throws IOException {
    DataDirectory directory = DataDirectory.take(path);
    var _ = current().ended.thenRun(() -> Host.unchecked(directory));
    return directory;
  }

  @Instead("DataDirectory.disk")
  public static Disk disk() {
    return current().host.disk;
  }

  @Instead("FileDisk.names")
  public static List<String> names(Disk disk) throws IOException {
    return disk.names();
  }

  @Instead("LogStore.open")
  public static LogStore log(Disk disk, ServerIdentity identity) throws IOException {
    return LogStore.open(disk, identity, SIZES);
  }

  @Instead("Limits.staggered")
  public static Limits limits() {
    return LIMITS;
  }

  @Instead("Path.register")
  public static WatchKey watch() {
    return new Facade(new Overflow(true, List.of(), false)).as(WatchKey.class);
  }

  /** A key of inotify after which the agent scans all its files. */
  public record Overflow(boolean isValid, List<Object> pollEvents, boolean reset) {}

  @Instead("WatchService.take")
  public static WatchKey awaitChange() {
    current().changedFiles.acquireUninterruptibly();
    return watch();
  }

  @Instead("CheckRunners.run")
  public static CheckRun check(Object runners, CheckDefinition check, Consumer<CheckResult> done) {
    Site site = current().site;
    CheckKind.Tcp target = (CheckKind.Tcp) check.kind();
    Host host = target.host().equals("localhost") ? current().host : site.hostAt(target.host());
    CheckStatus status =
        host.instance(check.serviceId()).responds() ? CheckStatus.PASSING : CheckStatus.CRITICAL;
    return current()
            .scheduler
            .after(
                Duration.ofMillis(1), () -> done.accept(new CheckResult(status, status.wireName())))
        ::cancel;
  }

  @Instead("ConnectEndpoint.connect")
  public static String connect(Object endpoint, RollingJson.TargetJson target) {
    Host host = current().site.hostAt(target.address());
    return host.web().isReachable() ? "" : "Connection refused";
  }

  @Instead("Mailer.send")
  public static void mail(
      Object mailer, Object smtp, AlertMessage message, String address, Object dialogue) {
    current().site.observer.received(message);
  }

  @Instead("PuppetRuns.live")
  public static boolean puppetApplies(PuppetRuns runs) {
    return current().host.puppet.applies;
  }

  @Instead("PuppetRuns.catalogApplied")
  public static void catalogApplied() {
    current().host.puppet.applies = false;
  }

  @Instead("PuppetDaemon.run")
  public static String runPuppet() {
    return current().host.puppet.signal();
  }

  @Instead({"PuppetDaemon.hasHelper", "ChildProcess.endsWithin"})
  public static boolean yes() {
    return true;
  }

  @Instead("ChildProcess.start")
  public static void runChild() {
    current().child.run();
  }
}
