#!/usr/bin/env python3
"""Measures the seconds with a wrong or missing DNS answer during each fault, of discovery and Consul in turn.

Three servers and ten client agents use mutual TLS, in network and mount namespaces of the drill's own. Needs root,
loop devices, FUSE, e2fsprogs, iproute2, nftables and python3-cryptography. Exits with 1 if a row was not measured.
"""
import argparse
import http.client
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from contextlib import closing
from pathlib import Path

sys.dont_write_bytecode = True
from drill_cluster import Cluster, Product  # noqa: E402
from drill_faults import FAULTS  # noqa: E402
from drill_host import isolated  # noqa: E402
from drill_report import Row, details, table  # noqa: E402
from drill_trial import Result, Trial  # noqa: E402

ROOT = Path(__file__).resolve().parent.parent
PRODUCTS = ("discovery", "consul")
# About the time that a new cluster takes.
RECOVERY_S = 25


def measure_row(cluster: Cluster, row: Row, clients: int) -> bool:
    """Returns whether the cluster can take another fault. An error is reported, and does not end the run."""
    result = row.results[cluster.product.name] = Result()
    try:
        if not cluster.machines:
            cluster.start(clients)
        row.fault.cause(Trial(cluster, row.role, result))
        if row.fault.lasting:
            return False
        cluster.start_stopped()
        cluster.settle(RECOVERY_S)
        return True
    except (OSError, RuntimeError, subprocess.SubprocessError, http.client.HTTPException) as error:
        result.events.append(f"{'NOT RECOVERED' if result.window_s else 'FAILED'}: {error}")
        return False
    finally:
        print(details(row, cluster.product), flush=True)


def measure(product: Product, rows: list[Row], clients: int, scratch: Path, logs: Path) -> None:
    """Goes through the rows with as few clusters as possible."""
    logs.mkdir(parents=True, exist_ok=True)
    pending = list(rows)
    while pending:
        home = Path(tempfile.mkdtemp(dir=scratch))
        with closing(Cluster(product, home, logs, pending[0].fault.certificate_lifetime_s)) as cluster:
            while measure_row(cluster, pending.pop(0), clients):
                if not pending or pending[0].fault.certificate_lifetime_s:
                    break


def parse_options() -> argparse.Namespace:
    """Reads the command line."""
    names = [each.name for each in FAULTS]
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--faults", nargs="+", choices=names, default=names, metavar="FAULT", help=", ".join(names))
    parser.add_argument("--products", nargs="+", choices=PRODUCTS, default=PRODUCTS)
    parser.add_argument("--role", nargs="+", choices=("leader", "follower", "client"),
                        help="the machine that a fault of one machine hits; the default depends on the fault")
    parser.add_argument("--clients", type=int, choices=range(2, 21), default=10, metavar="2..20")
    parser.add_argument("--ours", default=str(ROOT / "agent/dist/target/discovery/bin/discovery"), metavar="COMMAND")
    parser.add_argument("--peer", default=str(ROOT / "target/peer/usr/bin/consul"), metavar="COMMAND")
    parser.add_argument("--peer-cache", action=argparse.BooleanOptionalAction, default=True,
                        help="Consul's dns_config.use_cache; on by default, because discovery answers from memory")
    parser.add_argument("--logs", type=Path, default=ROOT / "target/drill" / time.strftime("%Y%m%d-%H%M%S"))
    return parser.parse_args()


def main() -> int:
    """Prints the details of each row as it ends, and then the table."""
    options = parse_options()
    both = (Product("discovery", options.ours), Product("consul", options.peer, options.peer_cache))
    products = [each for each in both if each.name in options.products]
    for product in products:
        if not shutil.which(product.command):
            sys.exit(f"cannot run {product.command}; build or fetch it as bench/README.md says")
    rows = [Row(fault, role) for fault in FAULTS if fault.name in options.faults
            for role in ((options.role or fault.roles) if fault.roles else [""])]
    # A frozen file system and the agents would outlive a drill that ends without its cleanup.
    for number in (signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, signal.default_int_handler)
    print(f"3 servers and {options.clients} client agents on {os.cpu_count()} cores; logs in {options.logs}\n")
    with isolated() as scratch:
        for product in products:
            measure(product, rows, options.clients, scratch, options.logs.resolve() / product.name)
    print(table(rows, products))
    return 0 if all(result.window_s for row in rows for result in row.results.values()) else 1


if __name__ == "__main__":
    sys.exit(main())
