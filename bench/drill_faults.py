"""The faults of the drill, each with its schedule. The report prints their docstrings."""
import json
import os
import shutil
import signal
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass

from drill_cluster import QUOTA_MB
from drill_host import dead_mount, dropped, run
from drill_machine import CHECK_INTERVAL_S, PORTS, WATCHDOG_S, Machine
from drill_queries import Service, defects
from drill_trial import Trial
from members import wait

# RestartSec of discovery's unit.
RESTART_S = 5
# The documented time by which a client agent's file dns-cache may be behind.
CACHE_DELAY_S = 35
LARGE_INSTANCES = 2200
STEP_TIMEOUT_S = 30


def baseline(trial: Trial) -> None:
    """No fault. An instance fails; the time until DNS shows that is part of every row with a quorum."""
    with trial.window(8):
        trial.fail_instances(2, trial.bystander)


def disk_hangs(trial: Trial) -> None:
    """The target's file system is frozen for 30 s. This stands in for a hung fsync, and also blocks write()."""
    with trial.window(35), trial.target.disk.frozen():
        trial.fail_instances(2, trial.bystander, trial.target)
        trial.at(30, "the disk works again")


def reverted_disk(trial: Trial) -> None:
    """The target is powered off, and gets a disk that is 50 writes old. The window begins with its boot."""
    target, leader = trial.target, trial.cluster.machine("leader")
    old = target.disk.path / "old"
    copy = target.directory / "copy"
    with target.disk.frozen():
        run("cp", "-a", target.data, copy)
    run("mv", copy, old)
    for number in range(50):
        leader.put("/v1/kv/forgotten", str(number))
    trial.cluster.settle(STEP_TIMEOUT_S)
    target.power_off()
    wait("the target leaves DNS", lambda: not defects(trial.bystander, trial.cluster.web), timeout=STEP_TIMEOUT_S)
    shutil.rmtree(target.data)
    old.rename(target.data)
    with trial.window(25):
        target.start()
        trial.fail_instances(8, trial.bystander)


def agent_killed(trial: Trial) -> None:
    """The target's agent is killed and starts at once, without systemd's pause. Its instance runs on."""
    with trial.window(15):
        trial.target.kill()
        trial.target.start()
        trial.fail_instances(8, trial.bystander)


def boot_without_servers(trial: Trial) -> None:
    """The servers' agents are killed, the target's agent restarts, and the servers return after 15 s. No instance
    fails, as there is no quorum. A client agent first gets 35 s without changes, in which discovery stores its data.
    """
    if trial.target not in trial.cluster.servers:
        time.sleep(CACHE_DELAY_S)
    with trial.window(28):
        for each in (*trial.cluster.servers, trial.target):
            each.kill()
        trial.at(2, "the target starts")
        trial.target.start()
        trial.at(15, "the servers start")
        trial.cluster.start_stopped()


def write_keys(server: Machine, size: int, count: int) -> bool:
    """Returns whether the quota refused a key."""
    try:
        for number in range(count):
            server.put(f"/v1/kv/junk/{size}-{number}", os.urandom(size))
    except RuntimeError as error:
        if ": 507 " not in str(error):
            raise
        return True
    return False


def full_store(trial: Trial) -> None:
    """Keys fill discovery's quota, lowered to 32 MiB, while the target is shut down. The window begins with its boot.
    Consul has no quota, so the fault does not apply: it gets the same writes and accepts them all.
    """
    trial.target.process.terminate()
    trial.target.process.wait(STEP_TIMEOUT_S)
    trial.target.power_off()
    leader = trial.cluster.machine("leader")
    wait("the target leaves DNS", lambda: not defects(leader, trial.cluster.web), timeout=STEP_TIMEOUT_S)
    # Ever smaller keys leave no room in which a registration would fit by chance.
    counts = {2**18: 4 * (QUOTA_MB + 1), 2**13: 40, 2**8: 40, 1: 40}
    refused = [write_keys(leader, size, count) for size, count in counts.items()]
    if trial.cluster.product.is_ours and not refused[-1]:
        raise RuntimeError("the keys did not fill the quota")
    with trial.window(18):
        trial.target.start()
        trial.fail_instances(10, trial.bystander)
    leader.put("/v1/txn", json.dumps([{"KV": {"Verb": "delete-tree", "Key": "junk/"}}]))


def log_stalls(trial: Trial) -> None:
    """The pipe of the target's output is full and unread for 15 s."""
    with trial.window(20), trial.target.stalled_log():
        trial.fail_instances(2, trial.bystander, trial.target)
        trial.at(15, "the log is read again")


def plugin_on_dead_mount(trial: Trial) -> None:
    """The program of one script check of the target lies on a mount that hangs for 20 s; FUSE stands in for NFS.
    That check's service is not judged. The service of another script check on the target must stay.
    """
    target = trial.target
    share = target.directory / "share"
    share.mkdir(exist_ok=True)
    programs = {"on-share": str(shutil.copy("/bin/true", share)), "scripted": "/bin/true"}
    timing = {"interval": f"{CHECK_INTERVAL_S}s", "timeout": "3s"}
    target.define("scripts", [{"name": name, "check": {"args": [path], **timing}} for name, path in programs.items()])
    target.process.send_signal(signal.SIGHUP)
    on_share, scripted = (Service(name, lambda: {target.address}) for name in programs)
    wait("both script checks pass", lambda: not defects(target, on_share) + defects(target, scripted),
         timeout=STEP_TIMEOUT_S)
    trial.cluster.settle(STEP_TIMEOUT_S)
    with trial.window(25, scripted), dead_mount(share):
        trial.fail_instances(8, trial.bystander, target)
        trial.at(20, "the mount is removed")
    target.define("scripts", [])
    target.process.send_signal(signal.SIGHUP)


def agent_hangs(trial: Trial) -> None:
    """The target's agent gets SIGSTOP; its instance runs on. The drill stands in for systemd: it kills the agent 12 s
    after its last WATCHDOG=1, and starts it 5 s later. The real unit waits 168 s longer. Consul feeds no watchdog
    and would hang for ever; here it gets the same restart, counted from its last HTTP answer.
    """
    target, earlier = trial.target, trial.target.last_sign_of_life

    def is_alive() -> bool:
        if not trial.cluster.product.is_ours and target.alive():
            target.last_sign_of_life = time.monotonic()
        return target.last_sign_of_life > earlier
    # The hang follows a sign of life directly, so both products wait for the whole timeout.
    wait("a sign of life", is_alive, timeout=WATCHDOG_S)
    with trial.window(30):
        target.process.send_signal(signal.SIGSTOP)
        trial.fail_instances(2, trial.bystander)
        wait("the watchdog expires", lambda: time.monotonic() - target.last_sign_of_life > WATCHDOG_S)
        trial.note("the watchdog kills the agent")
        # Not Machine.kill(): the machine is still on, so its queries go on.
        target.process.kill()
        time.sleep(RESTART_S)
        target.process.wait()
        target.start()


def gossip_blocked(trial: Trial) -> None:
    """Port 8301 is dropped everywhere for the whole window. An instance fails, and later a machine dies."""
    with dropped(PORTS["serf_lan"]), trial.window(60):
        trial.fail_instances(20, trial.bystander)
        trial.at(40, f"{trial.target.address} loses power")
        trial.target.power_off()


def large_service(trial: Trial) -> None:
    """A further service has 2,200 instances with 4 KB of output, which exist only in the catalog. Each machine is
    asked for it every 5 s, so one late reply counts as 5 s. Any of its instances are a right answer. The failing
    instance belongs to web.
    """
    leader = trial.cluster.machine("leader")
    instances = {f"127.2.{number // 250}.{number % 250 + 1}" for number in range(LARGE_INSTANCES)}

    def register(address: str) -> None:
        check = {"Name": "page", "ServiceID": "large", "Status": "passing", "Output": os.urandom(2000).hex()}
        leader.put("/v1/catalog/register", json.dumps({
            "Node": "m" + address.replace(".", "-"), "Address": address,
            "Service": {"Service": "large", "Port": 80}, "Check": check}))
    with ThreadPoolExecutor(8) as pool:
        list(pool.map(register, instances))
    with trial.window(20, Service("large", lambda: instances, ticks_between_queries=10, fits=False)):
        trial.fail_instances(10, trial.bystander)


def certificates_expire(trial: Trial) -> None:
    """All certificates, the CA and the revocation lists expire; then the lists change. No agent restarts, so open
    connections can stay in use. Consul reads no revocation lists, so that part does not apply to it.
    """
    authority = trial.cluster.authority
    remaining = authority.until.timestamp() - time.time() - 2
    if remaining < 0:
        raise RuntimeError("the certificates expired before the window; run on a less busy machine")
    time.sleep(remaining)
    with trial.window(25):
        trial.at(2, "everything expires")
        trial.at(4, "an unused certificate is revoked")
        authority.revoke(["retired"])
        trial.fail_instances(16, trial.bystander)


def servers_rebuilt(trial: Trial) -> None:
    """All servers are replaced by empty ones with the same names and new addresses, and a snapshot is restored. Later
    an instance fails and a machine dies. Consul uses retry_join only at its start; its operator would have to join
    or restart each client agent, which the drill does for neither product.
    """
    cluster = trial.cluster

    def snapshot(verb: str) -> None:
        address = f"{cluster.machine('leader').address}:{PORTS['http']}"
        run(cluster.product.command, "snapshot", verb, f"-http-addr={address}", cluster.home / "backup.snap")
    snapshot("save")
    with trial.window(70):
        for each in cluster.servers:
            each.power_off()
        cluster.build_servers("127.0.2")
        trial.at(15, "the snapshot is restored")
        snapshot("restore")
        trial.fail_instances(50, trial.bystander)
        trial.at(50, f"{trial.target.address} loses power")
        trial.target.power_off()


@dataclass(frozen=True)
class Fault:
    """A row of the table for each role."""

    cause: Callable[[Trial], None]
    # The default roles of the target; none for a fault of the whole cluster.
    roles: tuple[str, ...] = ()
    # Whether the cluster is discarded afterwards, because a new one is ready sooner.
    lasting: bool = False
    # Needs a new cluster, because open connections would keep the earlier certificates.
    certificate_lifetime_s: int | None = None

    @property
    def name(self) -> str:
        return self.cause.__name__.replace("_", "-")


FAULTS = (
    Fault(baseline),
    Fault(disk_hangs, ("leader",)),
    Fault(reverted_disk, ("follower",)),
    Fault(agent_killed, ("follower",)),
    Fault(boot_without_servers, ("client", "follower")),
    Fault(log_stalls, ("client",)),
    Fault(plugin_on_dead_mount, ("client",)),
    Fault(agent_hangs, ("client",)),
    Fault(full_store, ("client",)),
    Fault(large_service, lasting=True),
    Fault(gossip_blocked, lasting=True),
    Fault(certificates_expire, lasting=True, certificate_lifetime_s=60),
    Fault(servers_rebuilt, lasting=True),
)
