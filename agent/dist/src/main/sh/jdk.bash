# Finds a JDK, or downloads one into the user's cache. Part of prerequisites.bash.
# shellcheck shell=bash

# shellcheck source=agent/dist/src/main/sh/temurin.bash
. agent/dist/src/main/sh/temurin.bash

readonly TEMURIN_RELEASES=${DISCOVERY_JDK_MIRROR:-https://github.com/adoptium/temurin$JDK-binaries/releases/download}
# Hosts of several architectures may share a home directory. Unlike $HOME, ~ also works in a unit of systemd.
readonly TEMURIN_HOME=${XDG_CACHE_HOME:-~/.cache}/discovery/temurin-${TEMURIN_VERSION/+/_}-$HOSTTYPE
# A download that makes no progress for this time is given up.
readonly STALLED_SECONDS=60

is_jdk() { [ -x "$1/bin/javac" ] && grep -qs "^JAVA_VERSION=\"${JDK}[.\"]" "$1/release"; }

# Prints the directory of a JDK of the required version, or nothing. A given function must accept it.
# shellcheck disable=SC2120 # package.bash passes one
jdk_home() { # [function]
    local home accepts=${1:-true} on_path
    on_path=$(readlink -f "$(command -v javac)") || on_path=
    for home in "${JAVA25_HOME:-}" "${JAVA_HOME:-}" /usr/lib/jvm/* ~/.sdkman/candidates/java/* \
        ~/.jdks/* /opt/* "${on_path%/bin/javac}" "$TEMURIN_HOME"; do
        if is_jdk "$home" && "$accepts" "$home"; then
            printf '%s\n' "$home"
            return
        fi
    done
}

# Prints Temurin's name of this host's architecture and the digest of its archive. Fails for any other host.
temurin_build() {
    case $(uname -sm) in
        'Linux x86_64') printf 'x64 %s\n' "$TEMURIN_SHA256_X64" ;;
        'Linux aarch64') printf 'aarch64 %s\n' "$TEMURIN_SHA256_AARCH64" ;;
        *) return 1 ;;
    esac
}

temurin_url() {
    local build
    build=$(temurin_build)
    printf '%s/jdk-%s/OpenJDK%sU-jdk_%s_linux_hotspot_%s.tar.gz\n' \
        "${TEMURIN_RELEASES%/}" "${TEMURIN_VERSION/+/%2B}" "$JDK" "${build% *}" "${TEMURIN_VERSION/+/_}"
}

# The address of a mirror may contain a password.
shown_temurin_url() { temurin_url | sed -E 's#://[^/]*@#://#'; }

# Unpacks Temurin beside its place in the cache and then renames it, so that the cache never has a part of it.
# The subshell limits the traps and the lock to this function.
download_temurin() (
    partial=$TEMURIN_HOME.partial
    mkdir -p "${TEMURIN_HOME%/*}" || fail "The cache cannot be written; set XDG_CACHE_HOME to another directory."
    # Another clone may download it at the same time.
    exec 9<"${TEMURIN_HOME%/*}"
    flock 9
    ! is_jdk "$TEMURIN_HOME" || exit 0
    trap 'rm -rf "$partial"' EXIT
    trap 'fail "The download of the JDK was interrupted, and nothing was kept. Run this again."' HUP INT TERM
    rm -rf "$partial"
    mkdir -p "$partial/jdk" || fail "The cache cannot be written; set XDG_CACHE_HOME to another directory."
    fetch_temurin "$partial/archive"
    tar -xzf "$partial/archive" -C "$partial/jdk" --strip-components=1 --no-same-owner --no-same-permissions ||
        fail "The JDK cannot be unpacked, and nothing was kept. Check the free space of ${TEMURIN_HOME%/*}."
    "$partial/jdk/bin/javac" -version >/dev/null ||
        fail "Eclipse Temurin does not run on this host. Install another JDK $JDK, and set JAVA_HOME to its directory."
    rm -rf "$TEMURIN_HOME"
    mv "$partial/jdk" "$TEMURIN_HOME"
)

# Downloads the archive, and fails unless it has the pinned digest.
fetch_temurin() { # file
    local meter=--silent build actual
    local remedy="Run this again, or set DISCOVERY_JDK_MIRROR to a mirror, or JAVA_HOME to a JDK $JDK."
    [ ! -t 2 ] || meter=--progress-bar
    say "Downloading Eclipse Temurin $TEMURIN_VERSION."
    curl --fail --location --show-error "$meter" --connect-timeout $STALLED_SECONDS --speed-time $STALLED_SECONDS \
        --output "$1" "$(temurin_url)" ||
        fail "The download of $(shown_temurin_url) failed, and nothing was kept."$'\n'"$remedy"
    build=$(temurin_build)
    actual=$(sha256sum <"$1")
    [ "${actual%% *}" = "${build#* }" ] || fail "The download of $(shown_temurin_url) is damaged, and nothing was kept.
Its SHA-256 is ${actual%% *}, not ${build#* }.
$remedy"
}
