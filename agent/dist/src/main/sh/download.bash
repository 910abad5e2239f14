# Downloads a tool of the build into the user's cache. Part of prerequisites.bash.
# shellcheck shell=bash

# Unlike $HOME, ~ also works in a unit of systemd.
readonly TOOL_CACHE=${XDG_CACHE_HOME:-~/.cache}/discovery
# A download that makes no progress for this time is given up.
readonly STALLED_SECONDS=60

# The address of a mirror may contain a password.
shown_url() { sed -E 's#://[^/]*@#://#' <<<"$1"; }

print_download() { # name url home
    say "  $1: download it and verify its SHA-256"
    say "      from $(shown_url "$2")"
    say "      into $3"
}

# Unpacks an archive beside its place in the cache and then renames it, so that the cache never has a part of it.
# The function `works` gets the unpacked directory. The subshell limits the traps and the lock to this function.
download() ( # name url sha256 home works remedy
    name=$1 home=$4 works=$5 partial=$4.partial
    unwritable="The cache cannot be written; set XDG_CACHE_HOME to another directory."
    mkdir -p "$TOOL_CACHE" || fail "$unwritable"
    # Another clone may download it at the same time.
    exec 9<"$TOOL_CACHE"
    flock 9
    ! "$works" "$home" 2>/dev/null || exit 0
    trap 'rm -rf "$partial"' EXIT
    trap 'fail "The download of $name was interrupted, and nothing was kept. Run this again."' HUP INT TERM
    rm -rf "$partial"
    mkdir -p "$partial/home" || fail "$unwritable"
    say "Downloading $name."
    fetch_verified "$2" "$3" "$partial/archive" "Run this again, or $6."
    tar -xzf "$partial/archive" -C "$partial/home" --strip-components=1 --no-same-owner --no-same-permissions ||
        fail "$name cannot be unpacked, and nothing was kept. Check the free space of $TOOL_CACHE."
    "$works" "$partial/home" || fail "$name does not run on this host; $6."
    rm -rf "$home"
    mv "$partial/home" "$home"
)

fetch_verified() { # url sha256 file remedy
    local meter=--silent actual
    [ ! -t 2 ] || meter=--progress-bar
    curl --fail --location --show-error "$meter" --connect-timeout $STALLED_SECONDS --speed-time $STALLED_SECONDS \
        --output "$3" "$1" || fail "The download of $(shown_url "$1") failed, and nothing was kept." "$4"
    actual=$(sha256sum <"$3")
    [ "${actual%% *}" = "$2" ] || fail "The download of $(shown_url "$1") is damaged, and nothing was kept." \
        "Its SHA-256 is ${actual%% *}, not $2." "$4"
}
