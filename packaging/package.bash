# The command `./run --package`. ./run sources this file after prerequisites.bash, in the root directory
# of the project.
# shellcheck shell=bash

# shellcheck source=agent/dist/src/main/deb/architecture.bash
. agent/dist/src/main/deb/architecture.bash

readonly JMODS_SUITE=trixie

published=published formats='' version='' architecture='' jmods=''

# Paths are relative to the directory in which the user has called ./run.
absolute() { # directory path
    case $2 in
        /*) printf '%s\n' "$2" ;;
        *) printf '%s\n' "$1/$2" ;;
    esac
}

read_package_options() { # directory of the user, option...
    local from=$1 name value apt='' rpm=''
    shift
    while [ $# -gt 0 ]; do
        name=${1%%=*}
        case $1 in
            --apt) apt=apt && shift && continue ;;
            --rpm) rpm=rpm && shift && continue ;;
            --help | -h) usage && exit ;;
        esac
        [[ $name =~ ^--(to|url|source|project-page|key|version|arch|jmods)$ ]] || fail "--package has no option '$1'; see ./run --help."
        if [[ $1 = *=* ]]; then value=${1#*=}; else shift && value=${1:-}; fi
        [[ -n $value && $value != --* ]] || fail "$name needs a value; see ./run --help."
        shift
        case $name in
            --to) published=$(absolute "$from" "$value") ;;
            --url) export DISCOVERY_URL=$value ;;
            --source) export DISCOVERY_SOURCE=$value ;;
            --project-page) export DISCOVERY_PROJECT_PAGE=$value ;;
            --key) export DISCOVERY_KEY=$value ;;
            --version) version=$value ;;
            --arch) architecture=$value ;;
            --jmods) jmods=$(absolute "$from" "$value") ;;
        esac
    done
    formats=$apt${apt:+${rpm:+,}}$rpm
    check_package_options
}

check_package_options() {
    # The address is written into Puppetfiles, which are Ruby, and into the sources of apt and dnf.
    local address='^(https?://|file:///)[][A-Za-z0-9._~:/%+-]+$'
    [[ -z ${DISCOVERY_URL:-} || $DISCOVERY_URL =~ $address ]] ||
        fail "--url is '$DISCOVERY_URL'; use the form https://HOST/PATH, http://HOST/PATH or file:///PATH, without a password."
    [[ -z $version || $version =~ ^[0-9][A-Za-z0-9.+~]*(-SNAPSHOT)?$ ]] ||
        fail "--version is '$version'; begin with a digit and use only letters, digits and . + ~"
    [[ $architecture =~ ^(amd64|arm64|)$ ]] || fail "--arch is '$architecture'; use amd64 or arm64."
    [[ -z $jmods || -n $architecture ]] || fail "--jmods needs --arch, the architecture of that JDK."
    [[ -z ${DISCOVERY_KEY:-} || -n $formats ]] || fail "--key signs only with --apt or --rpm; add one of them."
}

# Prints the commands that the packages need, each with the package that contains it.
package_tools() {
    echo git:git dpkg-deb:dpkg readelf:binutils
    [ -z "$formats" ] || echo gpg:gpg gpg-agent:gpg-agent
    [[ $formats != *apt* ]] || echo apt-ftparchive:apt-utils
    [[ $formats != *rpm* ]] || echo rpmbuild:rpm createrepo_c:createrepo-c
}

is_portable() { # JDK or runtime
    [ "$(required_glibc "$1"/lib/*.so "$1"/lib/server/*.so)" = "$OLDEST_GLIBC" ]
}

# A package contains the runtime of the JDK that builds it, and that of a distribution needs the C library
# of that distribution. So this prefers an installed JDK that runs on all hosts, unless JAVA25_HOME is set.
choose_portable_jdk() {
    local home=${JAVA25_HOME:-$(jdk_home is_portable)}
    [ -n "$home" ] && is_portable "$home" || return 0
    export JAVA25_HOME=$home
    if [ -e "$BUILT" ] && ! is_portable "$DISTRIBUTION/runtime"; then
        say "Building again with $home, whose runtime runs on more hosts."
        rm "$BUILT"
    fi
}

cross_build() {
    local jdk=${XDG_CACHE_HOME:-$HOME/.cache}/discovery/jdk-$JDK-$architecture
    need_build_tools
    if [ -z "$jmods" ]; then
        packaging/fetch-debian $JMODS_SUITE "$architecture" "$jdk" "openjdk-$JDK-jdk-headless"
        jmods=$jdk/usr/lib/jvm/java-$JDK-openjdk-$architecture/jmods
    fi
    packaging/cross-build "$architecture" "$jmods" "$DISTRIBUTION-$architecture"
}

# Builds the Debian packages and the Puppet modules, and publishes them.
package() {
    local distributions=("$DISTRIBUTION") each package
    [ -n "$version" ] || version=$(sed -n 's:^ *<version>\(.*\)</version>.*:\1:p' pom.xml | head -n 1)
    if [[ -n $architecture && $architecture != "$(dpkg --print-architecture)" ]]; then
        cross_build
        distributions+=("$DISTRIBUTION-$architecture")
    fi
    # An older package could be mistaken for this one.
    rm -f agent/dist/target/discovery_*.deb
    for each in "${distributions[@]}"; do
        package=$(agent/dist/src/main/deb/build "$each" "$version" agent/dist/target)
        say "Packaged: $package"
        packaging/hosts "$package" >&2
    done
    spec/bin/build-modules target/puppet
    packaging/publish-modules "$published" target/puppet/modules
    [ -z "$formats" ] || packaging/publish-packages "$published" "$formats" "$version" "${distributions[@]}"
}
