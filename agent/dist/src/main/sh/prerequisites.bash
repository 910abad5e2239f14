# Functions of ./run and ./test: they find or install Maven and a JDK 25, and run the build.
# Must be sourced in the root directory of the project, with `set -euo pipefail`.
# shellcheck shell=bash

readonly JDK=25
readonly DISTRIBUTION=agent/dist/target/discovery
# The time of this file shows when the distribution was last found to be up to date.
readonly BUILT=agent/dist/target/discovery.fingerprint

say() { printf '%s\n' "$*" >&2; }

fail() {
    say "$@"
    exit 1
}

# Prints the directory of a JDK of the required version, or nothing. A given function must accept it.
# shellcheck disable=SC2120 # package.bash passes one
jdk_home() { # [function]
    local home accepts=${1:-true}
    for home in "${JAVA25_HOME:-}" "${JAVA_HOME:-}" /usr/lib/jvm/* "$HOME"/.sdkman/candidates/java/* \
        "$HOME"/.jdks/* /opt/*; do
        if [ -x "$home/bin/javac" ] && grep -qs "^JAVA_VERSION=\"${JDK}[.\"]" "$home/release" &&
            "$accepts" "$home"; then
            printf '%s\n' "$home"
            return
        fi
    done
    home=$(command -v javac) && home=$(readlink -f "$home") && home=${home%/bin/javac} &&
        grep -qs "^JAVA_VERSION=\"${JDK}[.\"]" "$home/release" && "$accepts" "$home" && printf '%s\n' "$home"
    return 0
}

# Returns whether the package sources of this host have a package.
packaged() { command -v apt-cache >/dev/null && [ -n "$(apt-cache madison "$1" 2>/dev/null)" ]; }

installed() { dpkg-query -W -f '${Status}\n' "$1" 2>/dev/null | grep -qx 'install ok installed'; }

# Asks the user. With CI set the answer is yes, without a terminal it is no.
agreed() {
    [ -z "${CI:-}" ] || return 0
    [ -t 0 ] || return 1
    local answer
    read -r -p "$1 [Y/n] " answer
    case $answer in '' | [Yy]*) return 0 ;; *) return 1 ;; esac
}

as_root() {
    if [ "$(id -u)" = 0 ]; then
        "$@"
    else
        sudo "$@"
    fi
}

# Installs packages after asking.
install_packages() { # why package...
    local why=$1
    shift
    [ $# -gt 0 ] || return 0
    command -v apt-get >/dev/null ||
        fail "Missing for $why: $*. This host has no apt-get; install them with its package manager."
    say "Missing for $why: $*"
    say "This would run: apt-get install --no-install-recommends $*"
    if [ "$(id -u)" != 0 ] && ! command -v sudo >/dev/null; then
        fail "This needs root, and sudo is not installed. Run the command above as root, then run this again."
    fi
    if ! agreed "Install them now?"; then
        fail "Not installed. Run this, then try again: sudo apt-get install --no-install-recommends $*"
    fi
    as_root apt-get update -qq || say "apt-get update failed; using the existing package lists"
    as_root env DEBIAN_FRONTEND=noninteractive \
        apt-get install -y -qq --no-install-recommends "$@" >/dev/null ||
        fail "apt-get could not install: $*"
}

# Package lists are missing in new containers. Without them apt knows no packages at all.
need_package_lists() {
    command -v apt-get >/dev/null && ! packaged maven || return 0
    say "This host has no package lists yet. This would run: apt-get update"
    agreed "Download them now?" || fail "Run this, then try again: apt-get update"
    as_root apt-get update -qq || fail "apt-get update failed; check the network and /etc/apt."
}

# Debian 12 has no package of the JDK: prints the commands that install Eclipse Temurin where
# jdk_home finds it. Source of the URL: https://adoptium.net/installation/ci-scripts
fail_without_jdk() {
    local sudo='sudo ' arch
    [ "$(id -u)" != 0 ] || sudo=
    arch=$(uname -m)
    cat >&2 <<T
The build needs a JDK $JDK, and the package sources of this host have none.
(Debian 13 has one, Debian 12 does not.)

These commands install Eclipse Temurin $JDK in ~/.jdks:

  ${sudo}apt-get install -y curl ca-certificates
  mkdir -p ~/.jdks
  curl -fL https://api.adoptium.net/v3/binary/latest/$JDK/ga/linux/${arch/x86_64/x64}/jdk/hotspot/normal/eclipse | tar -xzC ~/.jdks

T
    fail "Then run this again. If you already have a JDK $JDK, set JAVA_HOME to its directory instead."
}

# The build and the tests start agents, which run no check from a directory that others may write.
need_private_directories() {
    local directory=$PWD/agent/dist open=
    umask go-w
    while [ -n "$directory" ]; do
        [ -z "$(find "$directory" -maxdepth 0 -type d -perm /go+w ! -perm -1000)" ] || open+=" $(printf %q "$directory")"
        directory=${directory%/*}
    done
    [ -n "$open" ] || return 0
    say "The agents of the build run no check from directories that other users may write."
    fail "Run this, then try again: chmod -R go-w $(printf %q "$PWD") && chmod go-w$open"
}

# Finds Maven, a JDK and objcopy, or installs them after asking.
need_build_tools() {
    local missing=() home package=openjdk-$JDK-jdk-headless
    need_private_directories
    command -v mvn >/dev/null || missing+=(maven)
    # objcopy strips the runtime image.
    command -v objcopy >/dev/null || missing+=(binutils)
    if [ -z "$(jdk_home)" ]; then
        need_package_lists
        packaged "$package" || fail_without_jdk
        missing+=("$package")
    fi
    install_packages "the build" "${missing[@]}"
    home=$(jdk_home)
    [ -n "$home" ] || fail "No JDK $JDK was found after the installation; set JAVA_HOME to its directory."
    export JAVA25_HOME=$home
}

# Runs Maven with warnings, errors and test results as the only output. Independent modules are
# built in parallel, with 1.5 threads for each core, because tests often wait.
maven() {
    local quiet=-Dorg.slf4j.simpleLogger.defaultLogLevel=warn
    local results=-Dorg.slf4j.simpleLogger.log.org.apache.maven.plugin.surefire=info
    # The build takes seconds: too short to benefit from the optimising compiler of the JVM.
    local short='-XX:TieredStopAtLevel=1 -XX:+UseSerialGC'
    # Allow what Maven's libraries do, to avoid warnings of this JDK.
    local libraries='--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow'
    # If Maven runs on the same JDK as the code, it compiles within its own process, and its plugins
    # use the right java command.
    JAVA_HOME=$JAVA25_HOME PATH=$JAVA25_HOME/bin:$PATH \
        MAVEN_OPTS="$short $libraries ${MAVEN_OPTS:-} $quiet $results" mvn -B -ntp -T 1.5C "$@"
}

# Returns whether the distribution is newer than all of its sources. Source directories are compared
# as well, because their time changes when a file is deleted. Other directories change with each
# build.
up_to_date() {
    [ -x "$DISTRIBUTION/bin/discovery" ] && [ -e "$BUILT" ] &&
        [ -z "$(find pom.xml LICENSE agent \
            \( -name target -o -path '*/src/test' -o -path '*/src/main/deb' \) -prune -o \
            \( -type f -o -path '*/src/*' \) -newer "$BUILT" -print -quit)" ] &&
        [ -z "$(changed_page)" ]
}

# Prints a file or directory of the manual that is newer than the distribution. A copy of the project
# without the pages can still run its distribution.
changed_page() {
    local pages
    mapfile -t pages < <(grep '^[^#]' agent/dist/src/main/sh/manual.txt)
    find "${pages[@]}" -newer "$BUILT" -print -quit 2>/dev/null || :
}
