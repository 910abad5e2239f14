# The files are those of the Debian package, which `build` unpacks. The scripts do what its scripts do.

# RHEL 8.0 and 8.1 cannot unpack zstd.
%global _binary_payload w6.gzdio
# SHA-256
%global _binary_filedigest_algorithm 8
%global _buildhost localhost
%global use_source_date_epoch_as_buildtime 1
%global source_date_epoch_from_changelog 0
# The files must stay as they are: not stripped, not compressed again, and without links to them.
%global __os_install_post %{nil}
%global debug_package %{nil}
%global _build_id_links none
# The libraries of the Java runtime are private.
%global __provides_exclude_from ^/usr/lib/discovery/
%global __requires_exclude ^lib(java|jvm|jli|jimage|net|nio|verify|zip)[.]so
%global units discovery.service discovery-puppet.path discovery-tls.path

Name: discovery
Version: %{package_version}
Release: 1
Summary: Service discovery for machines managed by Puppet or OpenVox
License: Apache-2.0 AND MIT AND BSD-3-Clause AND GPL-2.0-only WITH Classpath-exception-2.0
%{?homepage:URL: %{homepage}}
%{?maintainer:Packager: %{maintainer}}
# For the C functions that the agent finds at run time. rpm adds what the ELF files of the runtime need.
Requires: libc.so.6(GLIBC_2.28)(64bit)
Requires: coreutils, diffutils, findutils, grep, gzip, sed, /usr/bin/flock
Requires(pre): /usr/sbin/groupadd, /usr/sbin/useradd
# From version 4.19 on, rpm requires a package that provides the owners of files.
Provides: user(discovery), group(discovery)

%description
Services that are declared in Puppet are in DNS while they are healthy. The
agent watches a directory of service definitions, runs their checks, such as
Nagios plugins, and returns the healthy instances over DNS and HTTP.

The package contains its own Java runtime.

%install
cp -al %{unpacked}/. %{buildroot}/
mkdir -p %{buildroot}/var/lib/discovery %{buildroot}/var/lib/discovery-snapshots

%pre
getent group discovery >/dev/null || groupadd --system discovery
getent passwd discovery >/dev/null ||
    useradd --system --gid discovery --no-create-home --home-dir /var/lib/discovery \
        --shell /usr/sbin/nologin --comment "discovery agent" discovery

%post
# rpm has labelled the files before the policy had this module.
if command -v selinuxenabled >/dev/null && selinuxenabled; then
    { semodule --priority=200 --install=/usr/share/selinux/packages/discovery.cil && restorecon -R /usr/lib/discovery; } ||
        echo "discovery: its SELinux module is not in effect; run discovery doctor." >&2
fi
# The argument is the number of installed versions: 1 for a first installation, 2 during an upgrade.
if [ "$1" = 1 ] && command -v systemctl >/dev/null; then
    systemctl --quiet --no-reload enable %{units} || :
fi
if [ -d /run/systemd/system ]; then
    systemctl daemon-reload || :
    for unit in discovery-puppet.path discovery-tls.path; do
        ! systemctl --quiet is-enabled "$unit" || systemctl restart "$unit" || :
    done
    systemctl try-restart discovery-puppet.service || :
    # The path unit only sees later changes, but Puppet often runs already.
    /usr/libexec/discovery/puppet-state || :
    if [ "$1" != 1 ]; then
        ! systemctl --quiet is-active discovery.service ||
            echo "discovery: the running agent still has the old version; run systemctl restart discovery to upgrade it."
    elif [ -e /etc/discovery/agent.json ]; then
        systemctl start discovery.service ||
            echo "discovery: the agent did not start; see journalctl -u discovery for the reason." >&2
    fi
fi

%preun
if [ "$1" = 0 ] && command -v systemctl >/dev/null; then
    systemctl --quiet --no-reload disable %{units} || :
    [ ! -d /run/systemd/system ] || systemctl --quiet stop %{units} discovery-puppet.service discovery-tls.service || :
fi

%postun
# Configuration, data and the user are kept.
if [ "$1" = 0 ]; then
    ! command -v semodule >/dev/null || semodule --priority=200 --remove=discovery 2>/dev/null || :
    rm -rf /run/discovery/puppet /var/cache/discovery/start
    rmdir /run/discovery 2>/dev/null || :
    [ ! -d /run/systemd/system ] || systemctl daemon-reload || :
fi

%files
%defattr(-,root,root,-)
%config(noreplace) /etc/default/discovery
%dir %attr(0750,root,discovery) /etc/discovery
%dir %attr(0750,root,discovery) /etc/discovery/conf.d
%dir %attr(0750,root,discovery) /etc/discovery/puppet.d
%dir %attr(0750,discovery,discovery) /var/lib/discovery
%dir %attr(0750,discovery,discovery) /var/lib/discovery-snapshots
/usr/bin/discovery
/usr/lib/discovery
/usr/lib/firewalld/services/*
/usr/lib/systemd/system/*
/usr/libexec/discovery
/usr/share/discovery
/usr/share/doc/discovery
/usr/share/man/man1/discovery*.1.gz
/usr/share/bash-completion/completions/discovery
/usr/share/zsh/*/_discovery
/usr/share/selinux/packages/discovery.cil
