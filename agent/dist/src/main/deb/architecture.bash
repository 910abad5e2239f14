# The architecture and the C library that a distribution needs; it may be for another machine. Needs a function `fail`.
# shellcheck shell=bash

# The agent finds its C functions at run time, so no ELF file shows that it needs this version.
readonly OLDEST_GLIBC=2.28

# Prints the version of glibc that the agent needs with these ELF files; nothing if none of them uses glibc.
required_glibc() { # file...
    local symbols
    symbols=$(grep -saoh 'GLIBC_2\.[0-9]*' "$@") || :
    [ -z "$symbols" ] || printf '%s\n' "${symbols//GLIBC_/}" "$OLDEST_GLIBC" | sort -uV | tail -n 1
}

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
