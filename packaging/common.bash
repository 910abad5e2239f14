# Functions of the scripts that write into a published directory. Source it with `set -euo pipefail`.
# shellcheck shell=bash

export LC_ALL=C TZ=UTC
# A web server must be able to read everything.
umask 022

PROJECT=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
# shellcheck disable=SC2034 # used by the scripts that source this file
readonly PROJECT

say() { printf '%s\n' "$*" >&2; }

fail() {
    say "$@"
    exit 1
}

# Creates and locks the published directory. Sets $out to its path, $url to the address at which clients
# find it, and $work to a temporary directory on the same file system, so that files appear by renaming.
open_directory() { # directory
    if ! mkdir -p -- "$1" 2>/dev/null || [ ! -w "$1" ]; then
        fail "The directory $1 cannot be written; name another one with --to."
    fi
    out=$(cd -- "$1" && pwd)
    exec 8<"$out"
    flock 8
    work=$(mktemp -d "$out/.work.XXXXXX")
    trap 'rm -rf "$work"' EXIT
    [ -z "${DISCOVERY_URL:-}" ] || printf '%s\n' "${DISCOVERY_URL%/}" | replace "$out/url"
    # shellcheck disable=SC2034 # used by the scripts that source this file
    url=$(cat "$out/url" 2>/dev/null || file_url "$out")
}

file_url() { # path
    local path=$1 at character
    printf 'file://'
    for ((at = 0; at < ${#path}; at++)); do
        character=${path:at:1}
        case $character in
            [A-Za-z0-9/._~-]) printf '%s' "$character" ;;
            *) printf '%%%02X' "'$character" ;;
        esac
    done
}

# Replaces a file by standard input in one step, because clients may read it at any time.
replace() { # file
    cat >"$work/next"
    mv -f "$work/next" "$1"
}

sha256() { sha256sum | cut -c 1-64; }
