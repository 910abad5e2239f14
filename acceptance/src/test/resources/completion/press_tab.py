"""usage: press_tab.py SHELL SETUP LINE

Types a line, Tab and Enter into an interactive shell, and prints the arguments that `discovery` then gets.
"""

import os
import pty
import sys


def read_until(terminal: int, end: bytes) -> bytes:
    seen = b""
    while end not in seen:
        seen += os.read(terminal, 4096)
    return seen.partition(end)[0]


def main() -> None:
    shell, setup, line = sys.argv[1:]
    pid, terminal = pty.fork()
    if pid == 0:
        os.execvpe(shell, [shell, "--norc" if shell == "bash" else "-f"], {**os.environ, "TERM": "dumb"})
    os.write(terminal, f"""{setup}; discovery() {{ echo "<<$*>>"; }}; PS1=rea''dy\n""".encode())
    read_until(terminal, b"ready")
    os.write(terminal, f"{line}\t\n".encode())
    print(read_until(terminal, b">>").partition(b"<<")[2].decode())
    os.write(terminal, b"exit\n")
    os.waitpid(pid, 0)


if __name__ == "__main__":
    main()
