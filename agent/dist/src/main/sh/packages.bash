# Installs packages with apt or dnf. Part of prerequisites.bash. Callers use Debian's names of the packages.
# shellcheck shell=bash

# The names in Fedora and EPEL that differ from Debian's; empty if no package is known there.
declare -rA DNF_NAMES=(
    [apt-utils]='' [bind9-dnsutils]=bind-utils [chromium-driver]=chromedriver [createrepo-c]=createrepo_c
    [dnsmasq-base]=dnsmasq [docker.io]=moby-engine [g10k]='' [golang-go]=golang-bin [gpg]=gnupg2 [gpg-agent]=gnupg2
    [iproute2]=iproute [librarian-puppet]='' [monitoring-plugins-basic]=nagios-plugins-procs
    [openssh-client]=openssh-clients [postgresql]=postgresql-server [procps]=procps-ng [puppet-agent]=puppet
    [python3-consul]='' [python3-seccomp]=python3-libseccomp [r10k]='' [rpm]=rpm-build [rubocop]=''
    [ruby-rspec]=rubygem-rspec [ruby-rspec-puppet]='' [selinux-utils]=libselinux-utils [serf]=''
    [shellcheck]=ShellCheck
)

as_root() {
    if [ "$(id -u)" = 0 ]; then
        "$@"
    else
        sudo "$@"
    fi
}

installed_by_dpkg() { [ "$(dpkg-query -W -f '${Status}' "$1" 2>/dev/null)" = 'install ok installed' ]; }

# Debian has a package of dnf, and Fedora one of apt, so the commands alone do not tell.
uses_apt() { installed_by_dpkg apt; }

uses_dnf() { ! uses_apt && command -v dnf >/dev/null; }

# Returns whether the package lists of apt have a package.
packaged() { [ -n "$(apt-cache madison "$1" 2>/dev/null)" ]; }

# Prints the packages of those tools that are missing. A tool is a command or an absolute path with its
# package, or only a package.
missing_packages() { # [command:]package...
    local tool
    # shellcheck disable=SC2048 # lists of words
    for tool in $*; do
        case $tool in
            /*) [ -e "${tool%%:*}" ] ;;
            *:*) command -v "${tool%%:*}" >/dev/null ;;
            # With dnf, host_packages leaves out what is installed. Other hosts cannot be asked.
            *) installed_by_dpkg "$tool" || ! { uses_apt || uses_dnf; } ;;
        esac || printf '%s\n' "${tool#*:}"
    done
}

# Prints the names that this host has for packages, each once.
host_packages() { # package...
    local package name seen=' '
    for package in "$@"; do
        name=$package
        if uses_dnf; then
            name=${DNF_NAMES[$package]-$package}
            [ -n "$name" ] || { say "No package of dnf is known for $package; what needs it will fail." && continue; }
            ! rpm --quiet -q "$name" || continue
        fi
        [[ $seen = *" $name "* ]] || printf '%s\n' "$name"
        seen+="$name "
    done
}

# Prints what the user can run to install packages of this host.
install_command() { # name...
    local sudo='sudo '
    [ "$(id -u)" != 0 ] || sudo=
    if uses_apt; then
        printf '%sapt-get install --no-install-recommends %s\n' "$sudo" "$*"
    elif uses_dnf; then
        printf '%sdnf install %s\n' "$sudo" "$*"
    else
        printf "your package manager for what Debian calls %s\n" "$*"
    fi
}

# Fails unless this user can install packages.
require_installer() {
    uses_apt || uses_dnf ||
        fail "This host has neither apt nor dnf. Install the packages yourself, then run this again."
    [ "$(id -u)" = 0 ] || command -v sudo >/dev/null ||
        fail "This needs root, and sudo is not installed. Install the packages as root, then run this again."
}

update_package_lists() {
    uses_apt || return 0
    say "Updating the package lists."
    as_root apt-get update -qq || say "apt-get update failed; using the existing package lists."
}

run_installer() { # name...
    say "Installing $*."
    if uses_dnf; then
        as_root dnf install -y -q --setopt=install_weak_deps=False "$@" >/dev/null ||
            fail "dnf could not install: $*. On RHEL and its rebuilds, the tools of the tests also need EPEL."
    else
        as_root env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "$@" >/dev/null ||
            fail "apt-get could not install: $*"
    fi
}
