"""The steps of `./run --demo`; see docs/start/demo.md. The argument is the directory of the distribution."""

import json
import os
import shlex
import shutil
import signal
import subprocess
import sys
import tempfile
import textwrap
import time
from collections import Counter
from collections.abc import Iterator
from contextlib import ExitStack, closing, contextmanager, suppress
from pathlib import Path

from machines import ADDRESSES, POLL_SECONDS, SERVERS, WEBS, Failure, Machines, get, handler, write
from puppet import config_version, report_run

SIGNALS = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)
POSTPONED = 75
QUESTIONS = {
    "What broke, and what had changed before?": "discovery timeline web -limit 15",
    "How available was web?": "discovery timeline web -availability -since 10m",
    "Why did web2 leave the pool?": "discovery timeline -node web2 -kind instance",
    "Which commit does each machine run?": "discovery fleet -all",
    "Who wrote the key?": "discovery timeline -key web/release",
    "Who uses web?": "discovery consumers web",
}


def say(text: str) -> None:
    print("\n" + textwrap.fill(" ".join(text.split()), 100, break_on_hyphens=False))


def show(command: str) -> None:
    print(f"\033[1m$ {command}\033[0m" if sys.stdout.isatty() else f"$ {command}")


def run(command: str, expected: int = 0) -> None:
    show(command)
    status = subprocess.run(command, shell=True, stdin=subprocess.DEVNULL, check=False).returncode
    if status != expected:
        raise Failure(f"`{command}` has exited with {status} instead of {expected}; see its output above")


def pause(then: str) -> None:
    if sys.stdin.isatty():
        with suppress(EOFError):
            input(f"\nPress Enter {then}. ")


@contextmanager
def signals_deferred() -> Iterator[None]:
    """A started process must be noted before the clean-up begins. It would inherit a signal mask."""
    received: list[int] = []
    for each in SIGNALS:
        signal.signal(each, lambda number, _: received.append(number))
    try:
        yield
    finally:
        for each in SIGNALS:
            signal.signal(each, interrupt)
        if received:
            interrupt(received[0], None)


def show_instances(machines: Machines, names: list[str]) -> None:
    machines.wait_for(f"the healthy instances {names}", lambda: machines.healthy() == names)
    if shutil.which("dig"):
        run(f"dig +short @{ADDRESSES['balancer']} -p {machines.ports['dns']} web.service.discovery SRV")
    else:
        print("(With dig installed, the DNS answer appears here.)")
    run("discovery why web")


def show_pool(machines: Machines, names: list[str]) -> None:
    def members() -> list[str]:
        text = Path("balancer/pool.conf").read_text()
        return [name for name, address in WEBS.items() if address in text]

    machines.wait_for(f"a pool of {names}", lambda: members() == names)
    run("cat balancer/pool.conf")


def show_message(machines: Machines, subject: str) -> None:
    def received() -> list[dict[str, str]]:
        complete = Path("inbox.jsonl").read_text().split("\n")[:-1]
        return [each for each in map(json.loads, filter(None, complete)) if subject in each["Subject"]]

    machines.wait_for(f"a notification with '{subject}'", received)
    message = received()[-1]
    print(textwrap.indent(f"Subject: {message['Subject']}\n\n{message['Text'].strip()}", "  | ", lambda _: True))


def rolling(machines: Machines, name: str, options: str) -> str:
    return f"discovery rolling -http-addr={machines.api(name)} -service=web {options} -- webctl deploy {name}"


def start_agent(machines: Machines, name: str) -> None:
    words = ["discovery", "agent", f"-config-file={name}/agent.json", f"-config-dir={name}/conf.d"]
    show(f"{shlex.join(words)} 2>>{name}/agent.log &")
    with signals_deferred():
        machines.start(name, words)


def wait_for_runs(machines: Machines) -> None:
    def reported() -> bool:
        rows = machines.ask("/v1/fleet/puppet")["Machines"]
        return {each["Node"] for each in rows if each["LastRunVersion"] == config_version()} >= set(WEBS)

    machines.wait_for(f"the runs of {config_version()}", reported)


def cluster(machines: Machines) -> None:
    say("Three servers store the catalog. Three web machines and a load balancer run client agents.")
    key = subprocess.check_output(["discovery", "keygen"], text=True).strip()
    for name in ADDRESSES:
        machines.configure(name, key)
        start_agent(machines, name)
    lists = ("/v1/catalog/nodes", "/v1/agent/members")
    machines.wait_for("all members", lambda: all(len(machines.ask(path)) == len(ADDRESSES) for path in lists))
    run("discovery members")
    run("discovery operator raft list-peers")
    print(f"\nThe web page:          http://{machines.api('balancer')}/ui/")
    print(f"In a second terminal:  . {shlex.quote(str(Path('env').resolve()))}")


def service(machines: Machines) -> None:
    say("""Each web machine gets a file, as discovery::service writes it in Puppet. It needs no reload.
        webctl starts and stops a small web server, in place of systemctl. Puppet's reports are recordings.""")
    run("echo 1 >version")
    began = time.time()
    port = machines.ports["web"]
    for name, address in WEBS.items():
        check = {"http": f"http://{address}:{port}/", "interval": "1s", "timeout": "10s"}
        write(f"{name}/web.json", {"service": {"name": "web", "port": port, "check": check}})
        run(f"webctl deploy {name} && cp {name}/web.json {name}/conf.d/")
        report_run(name, began)
    run("cat web1/conf.d/web.json")
    show_instances(machines, list(WEBS))


def pool(machines: Machines) -> None:
    say("""A template renders the pool of nginx. On an installed machine this declaration is enough: a root helper
        replaces the file and reloads nginx. Here, without root, a watch renders it at each change.""")
    template = {"path": str(Path("balancer/pool.conf").resolve()), "format": "nginx_upstream", "service": "web"}
    write("balancer/pool.json", {"templates": [template]})
    render = handler("cd balancer && discovery template render pool.json >new && mv new pool.conf")
    write("balancer/conf.d/watch.json", {"watches": [{"type": "service", "service": "web", "args": render}]})
    run("cat balancer/pool.json balancer/conf.d/watch.json")
    show_pool(machines, list(WEBS))


def failure(machines: Machines) -> None:
    say("The service on web2 stops. Its check fails, and it leaves DNS and the pool.")
    Path("inbox.jsonl").write_text("")
    wait_for_runs(machines)
    run("webctl stop web2")
    show_instances(machines, ["web1", "web3"])
    show_pool(machines, ["web1", "web3"])


def notification(machines: Machines) -> None:
    say("""The leader sends one message, by mail, webhook or program. Here a program appends it to inbox.jsonl;
        see server1/conf.d/notify.json.""")
    show_message(machines, "web2")
    say("After the repair, web2 returns to the pool, and a second message follows.")
    run("webctl start web2")
    show_pool(machines, list(WEBS))
    show_message(machines, "web has recovered")


def rolling_restart(machines: Machines) -> None:
    say("""All web machines want a new version at once, as after a commit in Puppet. The servers let one at a time
        drain, change and prove healthy. Meanwhile a client sends requests to the healthy instances.""")
    run("echo 2 >version && discovery kv put web/release 2")
    began = time.time()
    results: Counter[str] = Counter()
    fewest = len(WEBS)
    with ExitStack() as stack:
        turns = []
        for name in WEBS:
            command = rolling(machines, name, "-grace=3s -min-healthy=1s")
            show(f"{command} &")
            with signals_deferred():
                turns.append(stack.enter_context(subprocess.Popen(command.split(), stdin=subprocess.DEVNULL)))
                stack.callback(turns[-1].kill)
        while any(turn.poll() is None for turn in turns):
            healthy = machines.healthy()
            fewest = min(fewest, len(healthy))
            for name in healthy:
                try:
                    get(WEBS[name], machines.ports["web"], "/")
                    results["answered"] += 1
                except OSError:
                    results["failed"] += 1
            time.sleep(POLL_SECONDS)
    if any(turn.returncode for turn in turns):
        raise Failure("a restart has failed; see its output above")
    for name in ADDRESSES:
        report_run(name, began, "changed" if name in WEBS else "unchanged")
    say(f"{results['answered']} requests answered, {results['failed']} failed. At least {fewest} instances served.")


def bad_release(machines: Machines) -> None:
    say("The next version passes its check, and fails seconds later. web1 keeps the only slot.")
    wait_for_runs(machines)
    run("echo broken >version")
    began = time.time()
    run(rolling(machines, "web1", "-grace=1s -timeout=5s"), expected=1)
    report_run("web1", began)
    say("So the other machines do not get its files. They serve version 2, also after a restart.")
    for name in ("web2", "web3"):
        began = time.time()
        run(rolling(machines, name, "-wait=1s"), expected=POSTPONED)
        report_run(name, began, "held")
    run("grep . web?/version && webctl restart web2")
    run("discovery rolling status")
    show_pool(machines, ["web2", "web3"])
    wait_for_runs(machines)


def look_back(machines: Machines) -> None:
    say("The servers keep what has happened for 30 days. To show that, all three stop and start again.")
    machines.wait_for("a consumer", lambda: machines.ask("/v1/fleet/consumers/web")["Consumers"])
    machines.stop(SERVERS)
    for name in SERVERS:
        start_agent(machines, name)
    machines.wait_for("a leader", lambda: machines.ask("/v1/catalog/nodes?consistent"))
    for question, command in QUESTIONS.items():
        say(question)
        run(command)


STEPS = {
    "A cluster": cluster,
    "A service": service,
    "A rendered pool": pool,
    "A failure": failure,
    "A notification": notification,
    "A rolling restart": rolling_restart,
    "A bad release": bad_release,
    "A look back": look_back,
}


def set_environment(programs: str, api: str) -> None:
    """Also writes it to the file env. The user's address and token of a real cluster must not apply."""
    inherited = [name for name in os.environ if name.startswith(("DISCOVERY_", "CONSUL_"))]
    for name in inherited:
        del os.environ[name]
    os.environ.update(PATH=f"{programs}:{os.environ['PATH']}", DISCOVERY_HTTP_ADDR=api)
    lines = [f"unset {shlex.quote(name)}" for name in inherited]
    lines += [f'export PATH={shlex.quote(programs)}:"$PATH" DISCOVERY_HTTP_ADDR={api}']
    Path("env").write_text("\n".join([*lines, f"cd {shlex.quote(os.getcwd())}\n"]))


def ignore_signals() -> None:
    """A second Ctrl-C must not interrupt the clean-up."""
    for each in SIGNALS:
        signal.signal(each, signal.SIG_IGN)


def interrupt(number: int, _frame: object) -> None:
    ignore_signals()
    sys.exit(128 + number)


def main() -> None:
    programs = f"{Path(sys.argv[1], 'bin').resolve()}:{Path(__file__).resolve().parent}"
    for each in SIGNALS:
        signal.signal(each, interrupt)
    # Agents run no program from a file that others may write.
    os.umask(0o077)
    with tempfile.TemporaryDirectory(prefix="discovery-demo-") as directory, closing(Machines()) as machines:
        os.chdir(directory)
        set_environment(programs, machines.api("balancer"))
        print(f"Everything listens on loopback only. Ctrl-C stops it and removes {directory}")
        try:
            for number, (title, step) in enumerate(STEPS.items(), 1):
                if number > 1:
                    pause(f"for {title.lower()}")
                print(f"\n== {number} of {len(STEPS)}: {title} ==")
                step(machines)
            pause("to stop the cluster")
        finally:
            ignore_signals()
    say("The cluster is stopped and its files are removed. README.md shows how to install it with Puppet.")


if __name__ == "__main__":
    try:
        main()
    except (Failure, OSError) as error:
        sys.exit(f"The demonstration has stopped: {error}")
