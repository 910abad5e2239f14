# Makes a host for ScriptedHost in the directory $1; runs in the root directory of the project.
# Its commands are basic ones of this machine, and scripts in place of those that install and build.
# shellcheck shell=bash disable=SC2016 # the variables of the scripts
set -euo pipefail
host=$1
mkdir -p "$host"/{bin,user,project,packages,lists,installed,jdk/bin,maven/bin}
cp -r --parents run test pom.xml LICENSE packaging agent/dist/src/main/{sh,deb} acceptance/src/main/sh "$host/project"
for each in awk basename bash cat chmod cp curl cut date dirname env find flock grep gzip head ln ls mkdir mktemp mv \
    nproc readlink rm script sed sh sha256sum sort tail tar tee touch tr wc; do
    ln -s "$(type -P "$each")" "$host/bin"
done

script() { # path text
    printf '#!/bin/sh\nhost=%q\n%s\n' "$host" "$2" >"$host/$1"
    chmod +x "$host/$1"
}

echo 'JAVA_VERSION="99.0.1"' >"$host/jdk/release"
script jdk/bin/javac 'echo javac 99.0.1'
script bin/id 'echo 1000'
script bin/uname 'echo Linux x86_64'
script bin/sudo 'AS_ROOT=yes exec "$@"'
script packages/binutils 'ln -s "$host/bin/cat" "$host/bin/objcopy"'
script packages/openjdk-99-jdk-headless 'ln -s "$host/jdk/bin/javac" "$host/bin/javac"'
script bin/mvn 'echo Apache Maven 3.9.12'
script maven/bin/mvn '
    [ "$2" != --version ] || { echo Apache Maven 3.10.0; exit; }
    echo "$JAVA_HOME" >"$host/java-home"
    echo "[INFO] Downloading from central: a.jar"
    echo "[WARNING] a warning"
    [ ! -e "$host/broken" ] || { echo "[ERROR] a compiler error"; exit 1; }'
acceptance/src/test/resources/setup/pin-maven "$host/maven" "$host/project"

installer='
    [ -n "$AS_ROOT" ] || exit 100
    echo "${0##*/} $*" >>"$host/calls"
    [ "$1" != update ] || exec cp -r "$host/packages/." "$host/lists"
    [ ! -e "$host/broken" ] || exit 100
    for each; do
        [ ! -e "$host/packages/$each" ] || "$host/packages/$each"
    done'
case $2 in
    DEBIAN_*)
        script bin/apt-get "$installer"
        script bin/apt-cache 'ls "$host/lists/$2"'
        script bin/dpkg-query '[ -e "$host/installed/$4" ] && echo install ok installed'
        touch "$host"/installed/{apt,ca-certificates}
        [ "$2" = DEBIAN_13 ] || rm "$host/packages/openjdk-99-jdk-headless"
        ;;
    FEDORA)
        script bin/dnf "$installer"
        script bin/rpm '[ -e "$host/installed/$3" ]'
        touch "$host/installed/ca-certificates"
        ;;
esac
