# Functions of ./run and ./test: they find or install Maven, a JDK 25 and other tools, and run the build.
# Must be sourced in the root directory of the project, with `set -euo pipefail`.
# shellcheck shell=bash

# shellcheck source=agent/dist/src/main/sh/packages.bash
. agent/dist/src/main/sh/packages.bash
# shellcheck source=agent/dist/src/main/sh/download.bash
. agent/dist/src/main/sh/download.bash
# shellcheck source=agent/dist/src/main/sh/jdk.bash
. agent/dist/src/main/sh/jdk.bash
# shellcheck source=agent/dist/src/main/sh/maven.bash
. agent/dist/src/main/sh/maven.bash

readonly DISTRIBUTION=agent/dist/target/discovery
# The time of this file shows when the distribution was last found to be up to date.
readonly BUILT=agent/dist/target/discovery.fingerprint
# Commands, each with the package that contains it. objcopy strips the runtime image.
readonly BUILD_TOOLS='objcopy:binutils awk:gawk find:findutils flock:util-linux'
readonly DOWNLOAD_TOOLS='curl:curl ca-certificates tar:tar gzip:gzip'
readonly JDK_PACKAGE=openjdk-$JDK-jdk-headless

# Agents run no program from a file that other users may write, and tests write such files.
umask go-w

say() { printf '%s\n' "$*" >&2; }

fail() {
    say "$@"
    exit 1
}

assume_yes=${CI:-}

# Takes the option --yes from any position, and leaves the other arguments in the array `arguments`.
read_yes() { # argument...
    local each
    arguments=()
    for each in "$@"; do
        if [ "$each" = --yes ]; then assume_yes=yes; else arguments+=("$each"); fi
    done
}

# Asks the user. With --yes or with CI set the answer is yes, without a terminal it is no.
agreed() {
    local answer
    [ -z "$assume_yes" ] || return 0
    [ -t 0 ] && read -r -p "$1 [Y/n] " answer && [[ -z $answer || $answer = [Yy]* ]]
}

# Prints where a JDK would come from: package, download, or either. The last is for new containers, in
# which apt has no package lists yet.
jdk_source() {
    if ! uses_apt; then
        echo download
    elif packaged "$JDK_PACKAGE"; then
        echo package
    elif packaged binutils; then
        echo download
    else
        echo either
    fi
}

require_temurin() {
    temurin_build >/dev/null ||
        fail "No JDK $JDK can be installed for $(uname -sm). Install one, and set JAVA_HOME to its directory."
}

print_plan() { # why source-of-the-jdk source-of-maven name...
    say "Missing for $1:"
    [ $# = 3 ] || say "  packages: run $(install_command "${@:4}")"
    [ "$2" != either ] || say "  JDK $JDK: install the package $JDK_PACKAGE if apt has it, as on Debian 13; or else"
    if [[ $2 = download || $2 = either ]] && temurin_build >/dev/null; then
        print_download "JDK $JDK (Eclipse Temurin)" "$(temurin_url)" "$TEMURIN_HOME"
    fi
    [ "$3" = none ] || print_download "Maven $MAVEN_VERSION" "$MAVEN_URL" "$CACHED_MAVEN"
}

# Lists all that is missing, asks once, and installs it.
provide() { # why source-of-the-jdk|none source-of-maven|none package...
    local why=$1 jdk=$2 maven=$3 names needs_root=
    shift 3
    [ "$jdk" != package ] || set -- "$@" "$JDK_PACKAGE"
    [ "$jdk" != download ] || require_temurin
    mapfile -t names < <(host_packages "$@")
    [[ ${#names[@]} = 0 && $jdk != either ]] || needs_root=yes
    [[ -n $needs_root || $jdk = download || $maven = download ]] || return 0
    print_plan "$why" "$jdk" "$maven" "${names[@]}"
    [ -z "$needs_root" ] || require_installer
    agreed "Do this now?" || fail "Nothing was installed. Do it yourself, or run this again with --yes."
    [ -z "$needs_root" ] || update_package_lists
    if [ "$jdk" = either ]; then
        if packaged "$JDK_PACKAGE"; then names+=("$JDK_PACKAGE"); else require_temurin && jdk=download; fi
    fi
    [ ${#names[@]} = 0 ] || run_installer "${names[@]}"
    [ "$jdk" != download ] || download_temurin
    [ "$maven" != download ] || download_maven
}

# Installs packages after asking.
install_packages() { # why package...
    provide "$1" none none "${@:2}"
}

# Finds a JDK, Maven and further tools, or installs them after one question.
# shellcheck disable=SC2120 # the arguments are optional
need_build_tools() { # [why [command:]package...]
    local tools="$BUILD_TOOLS ${*:2}" jdk=none maven=none cached='' missing home
    [ -n "$(jdk_home)" ] || jdk=$(jdk_source)
    maven_on_path || cached=yes
    [ -z "$cached" ] || is_maven "$CACHED_MAVEN" || maven=download
    [[ ($jdk = none || $jdk = package) && $maven = none ]] || tools+=" $DOWNLOAD_TOOLS"
    mapfile -t missing < <(missing_packages "$tools")
    provide "${1:-the build}" "$jdk" "$maven" "${missing[@]}"
    home=$(jdk_home)
    [ -n "$home" ] || fail "No JDK $JDK was found after the installation; set JAVA_HOME to its directory."
    export JAVA25_HOME=$home
    [ -z "$cached" ] || PATH=$CACHED_MAVEN/bin:$PATH
}

# Returns whether the distribution is newer than all of its sources. Source directories are compared
# as well, because their time changes when a file is deleted. Other directories change with each
# build.
up_to_date() {
    [ -x "$DISTRIBUTION/bin/discovery" ] && [ -e "$BUILT" ] && has_wanted_caches &&
        [ -z "$(find pom.xml LICENSE agent \
            \( -name target -o -path '*/src/test' -o -path '*/src/main/deb' -o -path '*/src/main/helper' \) -prune -o \
            \( -type f -o -path '*/src/*' \) -newer "$BUILT" -print -quit)" ] &&
        [ -z "$(changed_page)" ]
}

has_wanted_caches() { [ "$START_CACHES" = false ] || [ -e "$DISTRIBUTION/lib/verbs.aot" ]; }

# Prints a file or directory of the manual that is newer than the distribution. A copy of the project
# without the pages can still run its distribution.
changed_page() {
    local pages
    mapfile -t pages < <(grep '^[^#]' agent/dist/src/main/sh/manual.txt)
    find "${pages[@]}" -newer "$BUILT" -print -quit 2>/dev/null || :
}
