# A bare Puppet node: systemd, the Puppet agent, common administration tools, and
# nothing of this project. BASE is a minimal Debian that engine.bash makes on this machine; its
# package sources are those of this machine.
ARG BASE
FROM ${BASE}
ENV DEBIAN_FRONTEND=noninteractive
# monitoring-plugins-basic brings check_disk; sudo is for a plugin that needs root. No Puppet run but
# those that a test asks for, and nothing that waits for hardware or a network. Each container is a
# machine of its own, so there is no machine id yet.
RUN apt-get update -qq \
    && apt-get install -y -qq --no-install-recommends \
        systemd systemd-sysv dbus puppet-agent bind9-dnsutils sudo monitoring-plugins-basic \
        curl jq procps psmisc apt-utils \
    && systemctl disable -q puppet.service \
    && systemctl mask -q systemd-udevd.service systemd-networkd.service systemd-resolved.service \
        systemd-timesyncd.service getty.target console-getty.service apt-daily.timer \
        apt-daily-upgrade.timer e2scrub_all.timer fstrim.timer dpkg-db-backup.timer \
    && : > /etc/machine-id && rm -f /var/lib/dbus/machine-id
# The package source of the machines is a directory, because the tests' network is isolated.
# The tests add this project's package to it; nginx is the daemon of the example role.
RUN mkdir -p /srv/packages/partial \
    && apt-get install -y -qq --no-install-recommends --download-only \
        -o Dir::Cache::archives=/srv/packages nginx \
    && rm -rf /srv/packages/partial /srv/packages/lock /etc/apt/sources.list \
        /etc/apt/sources.list.d/* /var/lib/apt/lists/* /var/cache/apt/*.bin \
    && echo 'deb [trusted=yes] file:/srv/packages ./' > /etc/apt/sources.list.d/machine.list \
    && cd /srv/packages && apt-ftparchive packages . > Packages && apt-get update -qq
# These save CPU time: Facter needs most of a second for the version of Augeas, and Ruby collects
# garbage often while its heap is small.
RUN mkdir -p /etc/facter && echo 'facts: { blocklist: [augeas] }' > /etc/facter/facter.conf
ENV RUBY_GC_HEAP_0_INIT_SLOTS=300000 RUBY_GC_HEAP_1_INIT_SLOTS=100000 RUBY_GC_HEAP_2_INIT_SLOTS=100000 \
    RUBY_GC_MALLOC_LIMIT=64000000 RUBY_GC_MALLOC_LIMIT_MAX=64000000 RUBY_GC_OLDMALLOC_LIMIT=128000000
COPY bytecode.rb /usr/local/lib/bytecode.rb
RUN mkdir /var/cache/bytecode && ruby -W0 /usr/local/lib/bytecode.rb
ENV RUBYOPT=-r/usr/local/lib/bytecode.rb
STOPSIGNAL SIGRTMIN+3
CMD ["/sbin/init"]
