# The options of ./run --package, ./run --release and a release's `publish`. The caller defines `usage` and `fail`.
# shellcheck shell=bash disable=SC2034 # the scripts that source this file use the variables

published='' formats='' version='' architecture='' jmods=''

# Paths are relative to the directory in which the user has called ./run.
absolute() { # directory path
    case $2 in
        /*) printf '%s\n' "$2" ;;
        *) printf '%s\n' "$1/$2" ;;
    esac
}

read_options() { # command, pattern of its options that have a value, directory of the user, option...
    local command=$1 known=$2 from=$3 name value apt='' rpm=''
    shift 3
    while [ $# -gt 0 ]; do
        name=${1%%=*}
        case $1 in
            --apt) apt=apt && shift && continue ;;
            --rpm) rpm=rpm && shift && continue ;;
            --allow-old-jdk) [[ $command != ./run* ]] || { export DISCOVERY_ALLOW_OLD_JDK=yes && shift && continue; } ;;
            --help | -h) usage && exit ;;
        esac
        [[ $name =~ ^--($known)$ ]] || fail "$command has no option '$1'; see ${command%% *} --help."
        if [[ $1 = *=* ]]; then value=${1#*=}; else shift && value=${1:-}; fi
        [[ -n $value && $value != --* ]] || fail "$name needs a value; see ${command%% *} --help."
        shift
        case $name in
            --to) published=$(absolute "$from" "$value") ;;
            --url) export DISCOVERY_URL=$value ;;
            --source) export DISCOVERY_SOURCE=$value ;;
            --project-page) export DISCOVERY_PROJECT_PAGE=$value ;;
            --maintainer) export DISCOVERY_MAINTAINER=$value ;;
            --key) export DISCOVERY_KEY=$value ;;
            --version) version=$value ;;
            --arch) architecture=$value ;;
            --jmods) jmods=$(absolute "$from" "$value") ;;
        esac
    done
    [ -z "$apt$rpm" ] || formats=$apt${apt:+${rpm:+,}}$rpm
    check_options
}

check_options() {
    # The address is written into Puppetfiles, which are Ruby, and into the sources of apt and dnf.
    local address='^(https?://|file:///)[][A-Za-z0-9._~:/%+-]+$'
    [[ -z ${DISCOVERY_URL:-} || $DISCOVERY_URL =~ $address ]] ||
        fail "--url is not a plain URL; use the form https://HOST/PATH, http://HOST/PATH or file:///PATH, without a password."
    # These are written into the control files of the packages.
    local page='^(https?://[A-Za-z0-9._~:/%+-]+)?$' person='^([^<>%\\[:cntrl:]]+ <[A-Za-z0-9._+-]+@[A-Za-z0-9.-]+>)?$'
    [[ ${DISCOVERY_SOURCE:-} =~ $page && ${DISCOVERY_PROJECT_PAGE:-} =~ $page ]] ||
        fail "--source and --project-page take the form https://HOST/PATH, without a password or a query."
    [[ ${DISCOVERY_MAINTAINER:-} =~ $person ]] || fail "--maintainer takes the form 'NAME <MAIL ADDRESS>'."
    [[ -z $version || $version =~ ^[0-9][A-Za-z0-9.+~]*(-SNAPSHOT)?$ ]] ||
        fail "--version is '$version'; begin with a digit and use only letters, digits and . + ~"
    [[ $architecture =~ ^(amd64|arm64|)$ ]] || fail "--arch is '$architecture'; use amd64 or arm64."
    [[ -z $jmods || -n $architecture ]] || fail "--jmods needs --arch, the architecture of that JDK."
    [[ -z ${DISCOVERY_KEY:-} || -n $formats ]] || fail "--key signs only with --apt or --rpm; add one of them."
}
