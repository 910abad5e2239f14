# The programs that the tests need. ./test sources this file after prerequisites.bash and faults.bash.
# shellcheck shell=bash

# Commands and files that the tests use, each with the package that contains it.
readonly TOOLS='dig:bind9-dnsutils puppet:puppet-agent ruby:ruby curl:curl openssl:openssl jq:jq git:git
    setsid:util-linux pgrep:procps python3:python3 serf:serf
    /usr/lib/nagios/plugins/check_procs:monitoring-plugins-basic'
readonly LINT_TOOLS='shellcheck:shellcheck rubocop:rubocop'
readonly MORE_TOOLS='/usr/lib/python3/dist-packages/consul:python3-consul go:golang-go
    r10k:r10k g10k:g10k librarian-puppet:librarian-puppet gpg:gpg gpg-agent:gpg-agent apt-ftparchive:apt-utils
    rpmbuild:rpm createrepo_c:createrepo-c dnf:dnf /usr/sbin/debootstrap:debootstrap
    chromium:chromium chromedriver:chromium-driver python3-seccomp ruby-rspec ruby-rspec-puppet
    zsh:zsh man-db bash-completion ss:iproute2 /usr/sbin/sshd:openssh-server ssh-keygen:openssh-client
    /usr/sbin/haproxy:haproxy patroni:patroni /usr/bin/pg_ctlcluster:postgresql
    ansible-playbook:ansible-core python3-jmespath policycoreutils selinux-utils secilc checkpolicy bzcat:bzip2'
# For ValidatorsTest. Debian starts the two web servers when it installs them, so `./test all` does without them.
readonly VALIDATED_TOOLS='/usr/sbin/nginx:nginx /usr/sbin/apache2ctl:apache2 /usr/sbin/haproxy:haproxy
    /usr/bin/pg_ctlcluster:postgresql'

# Finds these tools and those of the build, or installs them after one question.
need_tools() { # [command:]package...
    need_build_tools "the tests" "$@"
}

need_validated_tools() {
    need_tools "$VALIDATED_TOOLS"
}

need_micromamba() {
    command -v micromamba >/dev/null ||
        fail "These tests get programs from conda-forge. Install micromamba, which Debian lacks, and run this again."
}

need_all_tools() {
    need_tools "$TOOLS" "$LINT_TOOLS" "$MORE_TOOLS" "$(fault_tools)"
    need_micromamba
}
