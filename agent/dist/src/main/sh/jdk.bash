# Finds a JDK, or downloads one into the user's cache. Part of prerequisites.bash.
# shellcheck shell=bash

# shellcheck source=agent/dist/src/main/sh/temurin.bash
. agent/dist/src/main/sh/temurin.bash

readonly TEMURIN_RELEASES=${DISCOVERY_JDK_MIRROR:-https://github.com/adoptium/temurin$JDK-binaries/releases/download}
# Hosts of several architectures may share a home directory.
readonly TEMURIN_HOME=$TOOL_CACHE/temurin-${TEMURIN_VERSION/+/_}-$HOSTTYPE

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

jdk_runs() { is_jdk "$1" && "$1/bin/javac" -version >/dev/null; }

download_temurin() {
    local build
    build=$(temurin_build)
    download "Eclipse Temurin $TEMURIN_VERSION" "$(temurin_url)" "${build#* }" "$TEMURIN_HOME" jdk_runs \
        "set JAVA_HOME to another JDK $JDK, or DISCOVERY_JDK_MIRROR to a mirror"
}
