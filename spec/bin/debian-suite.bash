# Functions to download packages of any Debian suite on any Debian machine. apt uses a separate state
# directory and verifies signatures. Source this file; it needs no root and changes nothing on the system.
# shellcheck shell=bash

keyring=${DISCOVERY_DEBIAN_KEYRING:-/usr/share/keyrings/debian-archive-keyring.gpg}

# shellcheck disable=SC2034 # used by the scripts that source this file
readonly NO_MIRROR="the apt sources of this machine have no Debian mirror; set DISCOVERY_DEBIAN_MIRROR to the address of a mirror"

# Prints the mirror of this machine. apt reports it for every format of its sources.
mirror() {
    local own found
    if [[ -n ${DISCOVERY_DEBIAN_MIRROR:-} ]]; then
        echo "$DISCOVERY_DEBIAN_MIRROR"
        return
    fi
    # shellcheck source=/dev/null
    own=$(. /etc/os-release && echo "${VERSION_CODENAME:-stable}")
    # shellcheck disable=SC2016 # apt's variables, not the shell's
    found=$(apt-get indextargets --format '$(RELEASE) $(COMPONENT) $(REPO_URI)' 'Created-By: Packages' |
        awk -v own="$own" '$2 == "main" && $1 == own { print $3; exit }')
    [[ -n $found ]] && echo "$found"
}

# Writes a separate apt configuration for a suite; set APT_CONFIG=STATE/apt.conf to use it.
configure() { # suite state uri [architecture]
    local suite=$1 state=$2 uri=$3 architecture=${4:-$(dpkg --print-architecture)}
    mkdir -p "$state"/{lists/partial,cache/archives/partial,empty.d}
    : >"$state/status"
    cat >"$state/sources.list" <<LINE
deb [arch=$architecture signed-by=$keyring] $uri $suite main
LINE
    cat >"$state/apt.conf" <<CONF
Dir::State "$state";
Dir::State::lists "$state/lists";
Dir::State::status "$state/status";
Dir::Cache "$state/cache";
Dir::Etc::sourcelist "$state/sources.list";
Dir::Etc::sourceparts "$state/empty.d";
Dir::Etc::preferences "/dev/null";
Dir::Etc::preferencesparts "$state/empty.d";
APT::Architecture "$architecture";
APT::Sandbox::User "";
APT::Get::AllowUnauthenticated "false";
Acquire::AllowInsecureRepositories "false";
Acquire::Languages "none";
Acquire::IndexTargets::deb::DEP-11::DefaultEnabled "false";
Acquire::IndexTargets::deb::Contents-deb::DefaultEnabled "false";
CONF
}
