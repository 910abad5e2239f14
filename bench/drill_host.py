"""The drill's namespaces, and the mounts and firewall rules in them."""
import ctypes
import os
import socket
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

CLONE_NEWNS = 0x00020000
CLONE_NEWNET = 0x40000000
# The image is sparse. It has room for Consul's preallocated log and for snapshots.
DISK_SIZE = "2G"


def run(*words: str | Path) -> None:
    """Runs a command that must succeed."""
    subprocess.run(words, check=True, stdout=subprocess.DEVNULL)


@contextmanager
def isolated() -> Iterator[Path]:
    """Moves this process, which must have no threads yet, into new namespaces. Yields a directory in memory."""
    if ctypes.CDLL(None, use_errno=True).unshare(CLONE_NEWNS | CLONE_NEWNET) != 0:
        raise SystemExit(f"cannot create namespaces: {os.strerror(ctypes.get_errno())}; run the drill as root")
    # Shared mounts would pass every new mount on to the host.
    run("mount", "--make-rprivate", "/")
    run("ip", "link", "set", "lo", "up")
    with tempfile.TemporaryDirectory(prefix="drill-") as directory:
        # On a real disk, the writes of other programs would add a fault to every row.
        run("mount", "-t", "tmpfs", "-o", "mode=700", "drill", directory)
        try:
            yield Path(directory)
        finally:
            run("umount", "--lazy", directory)


def resolve(file: Path, addresses: dict[str, str]) -> None:
    """Writes these host names to the file, and mounts it over /etc/hosts."""
    addresses = {"localhost": "127.0.0.1", socket.gethostname(): "127.0.0.1", **addresses}
    file.write_text("".join(f"{address} {name}\n" for name, address in addresses.items()))
    run("mount", "--bind", file, "/etc/hosts")


class Disk:
    """A new file system for one machine."""

    def __init__(self, path: Path) -> None:
        self.path = path
        path.mkdir(parents=True)
        image = path.with_suffix(".img")
        run("mkfs.ext4", "-q", "-E", "lazy_journal_init", image, DISK_SIZE)
        run("mount", "-o", "loop,noatime,noinit_itable", image, path)
        image.unlink()
        self.device = path.stat().st_dev

    @contextmanager
    def frozen(self) -> Iterator[None]:
        """Blocks all writes. A preloaded fsync would not affect Consul, because Go calls the kernel directly."""
        if self.path.stat().st_dev != self.device:
            raise RuntimeError(f"{self.path} is not frozen: the drill's file system is no longer mounted there")
        try:
            run("fsfreeze", "--freeze", self.path)
            yield
        finally:
            run("fsfreeze", "--unfreeze", self.path)

    def close(self) -> None:
        """Frees the loop device and the image."""
        run("umount", "--lazy", self.path)


@contextmanager
def dropped(port: int) -> Iterator[None]:
    """Drops UDP and TCP to the port. It does so on input, because on output the sender would get an error."""
    run("nft", "add table inet drill; add chain inet drill input { type filter hook input priority 0; };"
        f"add rule inet drill input meta l4proto {{ tcp, udp }} th dport {port} drop")
    try:
        yield
    finally:
        run("nft", "delete table inet drill")


@contextmanager
def dead_mount(path: Path) -> Iterator[None]:
    """Covers a directory with a FUSE mount whose requests are never read."""
    with open("/dev/fuse", "r+b", buffering=0) as device:
        options = f"fd={device.fileno()},rootmode=40000,user_id=0,group_id=0"
        # mount(8) and umount(8) may examine the directory, and would then hang themselves.
        libc = ctypes.CDLL(None, use_errno=True)
        if libc.mount(b"drill", bytes(path), b"fuse", ctypes.c_ulong(0), options.encode()) != 0:
            raise OSError(ctypes.get_errno(), f"cannot mount FUSE on {path}")
        try:
            yield
        finally:
            device.close()
            run("umount", "--lazy", "--no-canonicalize", path)
