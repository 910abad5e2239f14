# The commands `./run --package` and `./run --release`. ./run sources this file after prerequisites.bash, in the
# root directory of the project.
# shellcheck shell=bash

# shellcheck source=agent/dist/src/main/deb/architecture.bash
. agent/dist/src/main/deb/architecture.bash
# shellcheck source=packaging/options.bash
. packaging/options.bash

readonly JMODS_SUITE=trixie

read_package_options() { # directory of the user, --package or --release, option...
    [ "$2" != --release ] || formats=apt,rpm
    read_options "./run $2" 'to|url|source|project-page|maintainer|key|version|arch|jmods' "$1" "${@:3}"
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

is_patched_and_portable() { is_patched "$1" && is_portable "$1"; }

# A package contains the runtime of the JDK that builds it, and that of a distribution needs the C library of that
# distribution. So this prefers an installed JDK that has the security updates, and then one that runs on all hosts,
# unless JAVA25_HOME is set.
choose_jdk() {
    local home=${JAVA25_HOME:-} quality
    for quality in is_patched_and_portable is_patched is_portable; do
        home=${home:-$(jdk_home $quality)}
    done
    [ -n "$home" ] || return 0
    export JAVA25_HOME=$home
    for quality in is_portable is_patched; do
        if [ -e "$BUILT" ] && $quality "$home" && ! $quality "$DISTRIBUTION/runtime"; then
            say "Building again with $home, whose runtime is newer or runs on more hosts."
            rm "$BUILT"
        fi
    done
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

# Sets the array `distributions`, with one for each architecture.
build_distributions() {
    distributions=("$DISTRIBUTION")
    if [[ -n $architecture && $architecture != "$(dpkg --print-architecture)" ]]; then
        cross_build
        distributions+=("$DISTRIBUTION-$architecture")
    fi
}

release() {
    build_distributions
    [ -n "$published" ] || rm -rf target/release
    packaging/release "${published:-target/release}" "$formats" "${version:-$(packaging/version)}" "${distributions[@]}"
}

# Builds the Debian packages and the Puppet modules, and publishes them.
package() {
    local each package
    published=${published:-published} version=${version:-$(packaging/version)}
    build_distributions
    for each in "${distributions[@]}"; do
        packaging/check-runtime "$each" || [ -n "${DISCOVERY_ALLOW_OLD_JDK:-}" ] ||
            fail "Nothing was packaged. To package that runtime, add --allow-old-jdk."
    done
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
