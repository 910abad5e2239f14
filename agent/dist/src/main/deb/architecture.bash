# The architecture of a distribution, which may have been built on another one. Needs a function `fail`.
# shellcheck shell=bash

# Prints Debian's name for the processor in the ELF header of the runtime.
debian_architecture() { # distribution
    case $(od -An -tx1 -j18 -N2 "$1/runtime/bin/java") in
        ' 3e 00') printf 'amd64\n' ;;
        ' b7 00') printf 'arm64\n' ;;
        *) dpkg --print-architecture ;;
    esac
}

rpm_architecture() { # Debian's name
    case $1 in
        amd64) printf 'x86_64\n' ;;
        arm64) printf 'aarch64\n' ;;
        *) fail "An .rpm can be built for amd64 and arm64, not for $1." ;;
    esac
}
