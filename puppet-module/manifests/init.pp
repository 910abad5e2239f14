# @summary Manages the discovery agent of a node: package, configuration, definition files and service.
#
# `config_dir` contains
#
# * `agent.json`, the agent's configuration;
# * `puppet.d`, with one file for each service with its checks, and for each watch, policy or other definition.
#   Puppet removes files that the catalog does not declare;
# * `conf.d`, for definitions written by hand or by other programs. Puppet creates the directory and never
#   removes a file from it.
#
# The agent applies changed definitions and watches in both directories without a reload, an `exec` or
# a restart. The package's unit starts the agent with `-config-file CONFIG_DIR/agent.json -config-dir
# CONFIG_DIR/puppet.d -config-dir CONFIG_DIR/conf.d`.
#
# @example Any machine; those in the list become servers
#   class { 'discovery':
#     servers => ['a.example.lan', 'b.example.lan', 'c.example.lan'],
#   }
#
# @example A client agent
#   class { 'discovery':
#     datacenter => 'home',
#     node_name  => $facts['networking']['fqdn'],
#     retry_join => ['server_a', 'server_b', 'server_c'],
#   }
#
# @example A server, configured as with puppet-consul
#   class { 'discovery':
#     config_hash => { datacenter => 'home', server => true, bootstrap_expect => 3, domain => 'discovery' },
#   }
#
# @example Only definitions, as an unprivileged user, for an agent that is installed by other means
#   class { 'discovery':
#     install_method => 'none',
#     config_dir     => '/tmp/discovery',
#   }
#
# @example Services from Hiera
#   class { 'discovery':
#     services => {
#       'puppetmaster' => { 'port' => 8140 },
#     },
#   }
#
# @param ensure
#   With `absent`, the agent leaves its cluster, and Puppet removes the package, the files of this module and
#   the DNS forwarding. If the other servers need this agent for a quorum, the run fails and the agent stays.
#   Keep the other parameters set, because the removal needs the agent's address and directories.
# @param purge_data
#   Whether `ensure => absent` also deletes `data_dir`. Snapshots outside of it and files in `conf.d` always stay.
# @param install_method
#   How the agent is installed: `package` uses the node's package repositories, `file` uses the file at
#   `package_source`, and `none` leaves the installation to you. The defaults for owner, group, modes and
#   `manage_service` depend on this choice.
# @param repository
#   A package repository to add for `install_method => package`. `url` is the URL of the directory that
#   `./run --package` has published, and `key` is the content of the file `discovery.asc` in that directory.
# @param package_name
#   The name of the package.
# @param package_ensure
#   `installed`, `latest` or a version. Default: `installed`; with `install_method => file` the
#   version in the file name of `package_source`.
# @param package_source
#   The package for `install_method => file`: a `puppet:`, `http:`, `https:` or `file:` URL or a
#   path on the node. The file name must be `discovery_VERSION_ARCH.deb` or
#   `discovery-VERSION-RELEASE.ARCH.rpm`, unless `package_ensure` is a version.
# @param package_checksum
#   The SHA-256 digest of the file at `package_source`; required with `install_method => file`.
# @param extra_groups
#   All supplementary groups of the agent's user, such as `docker` for checks of containers. They must
#   exist. A change restarts the agent. Default: the groups are not managed.
# @param command
#   The path of the `discovery` executable, which Puppet runs to validate files, to take turns, and to restart
#   or remove the agent.
# @param validate
#   Whether `command` validates a new configuration or definition before it replaces the present
#   file. Files are not validated while the node does not have the command.
# @param announce
#   When a new service first appears in DNS. `after_run` also waits for the end of the Puppet run that declares
#   the service, so that its package is installed by then. `at_once` waits only for its checks to pass.
# @param hardened
#   Whether the unit uses the stricter profile of the package, in which checks cannot use sudo or
#   setuid programs.
# @param status_fact
#   Whether the module `discovery_facts` also reports the fact `discovery_status`, whose values change often.
# @param config_hash
#   Keys of the agent's configuration. A misspelled key is corrected with a warning if exactly one
#   known key is similar; any other unknown key fails the catalog. If the hash is Sensitive, logs
#   and diffs do not show the configuration.
# @param config_defaults
#   Default keys of the configuration, which `config_hash` and the parameters override.
# @param consul_data
#   Whether to also use puppet-consul's Hiera data: configuration, services, checks and watches. The parameters
#   of this class, except `config_defaults`, override that data.
# @param config_dir
#   The directory of `agent.json`, `puppet.d` and `conf.d`. Its parent directory must exist.
# @param config_name
#   The name of the agent's configuration file in `config_dir`.
# @param config_owner
#   The owner of directories and files. Default: root; with `install_method => none` the user that
#   runs Puppet.
# @param group
#   The group of directories and files, which gives the agent read access. Default: discovery; with
#   `install_method => none` the group is not managed.
# @param config_mode
#   The mode of the configuration file and of definitions that contain a secret.
# @param definition_mode
#   The mode of definitions that contain no secret. Default: 0640, or 0644 with `install_method => none`.
# @param directory_mode
#   The mode of the directories. Default: 0750, or 0755 with `install_method => none`.
# @param purge_config_dir
#   Whether files in `puppet.d` that the catalog does not declare are removed. Files in `conf.d` are
#   never removed.
# @param manage_data_dir
#   Whether Puppet creates `data_dir`; otherwise the agent creates it when it starts. Default: true
#   if `data_dir` is not `/var/lib/discovery`, because the package's user cannot create other
#   directories; false with `install_method => none`.
# @param data_dir_mode
#   The mode of `data_dir` if Puppet creates it.
# @param manage_service
#   Whether Puppet manages the agent's service. Default: true, or false with `install_method => none`.
# @param service_name
#   The name of the agent's system service.
# @param service_ensure
#   Whether the service is running.
# @param service_enable
#   Whether the service starts at boot.
# @param restart_on_change
#   Whether a change of package, configuration or unit settings restarts the agent. Changed
#   definitions never restart it.
# @param config_fallback
#   Whether a change of the agent's or the forwarder's configuration is undone if it breaks something that worked:
#   the machine's membership or registration, or the names of its services or of its Puppet server. Set it to
#   false for a change that has to pass through an outage, such as a new name of the datacenter.
# @param services
#   Titles and parameters of `discovery::service` resources.
# @param checks
#   Titles and parameters of `discovery::check` resources.
# @param watches
#   Titles and parameters of `discovery::watch` resources.
# @param policies
#   Titles and parameters of `discovery::policy` resources. Client agents ignore them.
# @param git_syncs
#   Titles and parameters of `discovery::git_sync` resources. Client agents ignore them.
# @param datacenters
#   Titles and parameters of `discovery::remote_datacenter` resources. Client agents ignore them.
# @param notifications
#   Who is told when a service fails, and how: the agent's key `notify`. Client agents ignore it. Logs
#   and diffs do not show it.
# @param node_name
#   The name of the node in the catalog of services, unique in its datacenter. The agent defaults to
#   its host name.
# @param datacenter
#   The datacenter of the node.
# @param data_dir
#   The directory of the agent's state. Default: `/var/lib/discovery`.
# @param node_meta
#   Metadata of the node, as a hash of names and values.
# @param autoscaled
#   Whether a shutdown retires this machine. Default: false, so its instances are reported as absent.
# @param bind_addr
#   The address for traffic between agents.
# @param advertise_addr
#   The address at which other agents reach this node, if it is not `bind_addr`.
# @param client_addr
#   The address of the HTTP and DNS listeners. Default: loopback only.
# @param addresses
#   The addresses of individual listeners; they override `client_addr`.
# @param ports
#   The ports by listener; -1 disables a listener.
# @param domain
#   The DNS domain that the agent answers.
# @param alt_domain
#   A second DNS domain that the agent answers.
# @param recursors
#   The name servers to which the agent forwards queries outside its domains, as IP addresses with or without a
#   port.
# @param servers
#   The certnames of the servers, the same on all machines; they must resolve. The list gives the defaults of
#   `retry_join`, `server`, `bootstrap_expect` and `server_certnames`.
# @param puppet_servers
#   The certnames of all Puppet servers. They may do everything, and `x-puppet*` is reserved for them. Default: each
#   one that has ever compiled a server's catalog, and the fully qualified names in the servers' Puppet settings
#   `server_list` or `server`, and `ca_server`.
# @param server
#   Whether the agent is a server, which holds the catalog of services. By default it is a client agent, which
#   sends its requests to the servers.
# @param bootstrap
#   Whether a single server elects itself as the leader.
# @param bootstrap_expect
#   The number of servers that must be present before the first election.
# @param retry_join
#   Addresses of members to join. The agent repeats the attempt until it succeeds.
# @param retry_interval
#   The time between two attempts to join.
# @param snapshots
#   The automatic snapshots of a server. `every` is the interval (default: 24h), `keep` is the number to keep
#   (default: 7), and `directory` is their location (default: `data_dir` with the suffix `-snapshots`). Puppet
#   creates the directory if the package does not, unless `manage_data_dir` is false or `install_method` is
#   `none`.
# @param log_level
#   The lowest level of messages in the agent's log.
# @param performance
#   Timeouts between servers. `raft_multiplier` scales Raft's heartbeat interval and election timeout.
# @param server_certnames
#   The certnames of the servers. No other machine can become one. Default: `servers`; else, with
#   `tls => 'puppet'`, the certname of this node and the host names in `retry_join`.
# @param tls
#   A hash with your own TLS settings (`defaults`, `internal_rpc`, `https`), in place of Puppet's certificate.
#   With `puppet`, the agent uses Puppet's certificate as by default, and HTTPS, if `ports` enables it, also
#   requires a client certificate.
# @param tls_stage
#   Deprecated. With a stage other than `required`, `tls => 'puppet'` gives the default configuration.
# @param tls_negotiate
#   Whether the agent gets Puppet's certificate, which identifies the machine in the cluster. `false` runs the
#   agent without it. Default: true if the node has a Puppet certificate and no TLS settings of its own.
# @param protect_tls_key
#   Deprecated, without effect: in the package's unit, only the agent's process gets Puppet's private key.
# @param crl_url
#   The URLs from which servers download certificate revocation lists; `false` turns the download off. Default:
#   the Puppet CA, if the agent uses Puppet's certificates.
# @param proxy
#   Your HTTP proxy for webhooks, the heartbeat and Git, such as `http://proxy.example.lan:3128`. It may
#   contain `USER:PASSWORD@`, percent-encoded. Checks and cluster traffic never use it.
# @param no_proxy
#   The domains, addresses and networks that are reached without `proxy`.
# @param access
#   The trusted users and addresses, and the `mode` of access control. On a Puppet server, the class adds the
#   user `puppet`, as which Hiera and the functions run.
# @param acl
#   Access control by tokens, as in Consul. Logs and diffs do not show a configuration with tokens.
# @param audit_log
#   The settings of the audit log (the agent's key `audit`): `enabled`, `path`, `rotate_bytes` and
#   `rotate_max_files`.
# @param ui
#   Whether the HTTP API serves the web page; by default it does. To reach the page from other
#   machines, open its read-only port with `ports => { 'ui' => 8580 }`.
# @param ui_dir
#   Turns the built-in web page on, like `ui`. The directory is not read.
# @param server_service
#   The name of the service that lists the servers.
# @param settle_new
#   How long a new service without a check stays out of DNS, waiting for a check to be defined.
# @param settle_removed
#   How long a definition may be missing, for instance while it moves between files, before its
#   service is deregistered.
# @param settle_run
#   How long a new service with `announce => after_run` waits if the agent detects no run of a
#   Puppet agent, for instance with `puppet apply`.
# @param puppet_state_dir
#   The directory with the state of Puppet's runs, for `announce` and for checks of the type
#   `puppet`.
# @param enable_script_checks
#   Whether checks that run programs may also be registered over HTTP.
# @param enable_local_script_checks
#   Accepted for compatibility with existing code, without effect: checks in local files may always
#   run programs.
#
class discovery (
  Enum['present', 'absent']                                      $ensure                     = 'present',
  Boolean                                                        $purge_data                 = false,
  Enum['package', 'file', 'none']                                $install_method             = 'package',
  Optional[Discovery::Package_repository]                        $repository                 = undef,
  String[1]                                                      $package_name               = 'discovery',
  Optional[Discovery::Package_version]                           $package_ensure             = undef,
  Optional[Discovery::Package_source]                            $package_source             = undef,
  Optional[Discovery::Sha256]                                    $package_checksum           = undef,
  Optional[Array[String[1]]]                                     $extra_groups               = undef,
  Discovery::Quotable_path                                       $command                    = '/usr/bin/discovery',
  Boolean                                                        $validate                   = true,
  Discovery::Announce                                            $announce                   = 'after_run',
  Boolean                                                        $hardened                   = false,
  Boolean                                                        $status_fact                = false,
  Variant[Hash[String[1], Any], Sensitive[Hash[String[1], Any]]] $config_hash                = {},
  Hash[String[1], Any]                                           $config_defaults            = { 'data_dir' => '/var/lib/discovery' },
  Boolean                                                        $consul_data                = false,
  Discovery::Quotable_path                                       $config_dir                 = '/etc/discovery',
  Pattern[/\A[A-Za-z0-9_-][A-Za-z0-9._-]*\.json\z/]              $config_name                = 'agent.json',
  Optional[String[1]]                                            $config_owner               = undef,
  Optional[String[1]]                                            $group                      = undef,
  Discovery::Mode                                                $config_mode                = '0640',
  Optional[Discovery::Mode]                                      $definition_mode            = undef,
  Optional[Discovery::Mode]                                      $directory_mode             = undef,
  Boolean                                                        $purge_config_dir           = true,
  Optional[Boolean]                                              $manage_data_dir            = undef,
  Discovery::Mode                                                $data_dir_mode              = '0750',
  Optional[Boolean]                                              $manage_service             = undef,
  String[1]                                                      $service_name               = 'discovery',
  Enum['running', 'stopped']                                     $service_ensure             = 'running',
  Boolean                                                        $service_enable             = true,
  Boolean                                                        $restart_on_change          = true,
  Hash[String[1], Hash[String[1], Any]]                          $services                   = {},
  Hash[String[1], Hash[String[1], Any]]                          $checks                     = {},
  Hash[String[1], Hash[String[1], Any]]                          $watches                    = {},
  Hash[String[1], Hash[String[1], Any]]                          $policies                   = {},
  Hash[String[1], Hash[String[1], Any]]                          $git_syncs                  = {},
  Hash[String[1], Hash[String[1], Any]]                          $datacenters                = {},
  Optional[Discovery::Notifications]                             $notifications              = undef,
  Optional[Discovery::Id]                                        $node_name                  = undef,
  Optional[Discovery::Datacenter]                                $datacenter                 = undef,
  Optional[Discovery::Absolute_path]                             $data_dir                   = undef,
  Optional[Discovery::Meta]                                      $node_meta                  = undef,
  Optional[Boolean]                                              $autoscaled                 = undef,
  Optional[String[1]]                                            $bind_addr                  = undef,
  Optional[String[1]]                                            $advertise_addr             = undef,
  Optional[String[1]]                                            $client_addr                = undef,
  Optional[Discovery::Addresses]                                 $addresses                  = undef,
  Optional[Discovery::Ports]                                     $ports                      = undef,
  Optional[String[1]]                                            $domain                     = undef,
  Optional[String[1]]                                            $alt_domain                 = undef,
  Optional[Discovery::Host_list]                                 $recursors                  = undef,
  Optional[Boolean]                                              $server                     = undef,
  Optional[Boolean]                                              $bootstrap                  = undef,
  Optional[Discovery::Whole_number]                              $bootstrap_expect           = undef,
  Optional[Discovery::Host_list]                                 $retry_join                 = undef,
  Optional[Discovery::Interval]                                  $retry_interval             = undef,
  Optional[Discovery::Snapshots]                                 $snapshots                  = undef,
  Optional[Discovery::Log_level]                                 $log_level                  = undef,
  Optional[Discovery::Performance]                               $performance                = undef,
  Optional[Discovery::Host_list]                                 $server_certnames           = undef,
  Optional[Variant[Enum['puppet'], Hash[String[1], Any]]]        $tls                        = undef,
  Discovery::Tls_stage                                           $tls_stage                  = 'required',
  Optional[Boolean]                                              $tls_negotiate              = undef,
  Boolean                                                        $protect_tls_key            = true,
  Optional[Discovery::Crl_url]                                   $crl_url                    = undef,
  Optional[Variant[String[1], Sensitive[String[1]]]]             $proxy                      = undef,
  Array[Pattern[/\A[\w.:\/*-]+\z/]]                              $no_proxy                   = [],
  Optional[Discovery::Access]                                    $access                     = undef,
  Optional[Variant[Discovery::Acl, Sensitive[Discovery::Acl]]]   $acl                        = undef,
  Optional[Discovery::Audit]                                     $audit_log                  = undef,
  Optional[Boolean]                                              $ui                         = undef,
  Optional[Discovery::Absolute_path]                             $ui_dir                     = undef,
  Optional[Discovery::Id]                                        $server_service             = undef,
  Optional[Discovery::Duration]                                  $settle_new                 = undef,
  Optional[Discovery::Duration]                                  $settle_removed             = undef,
  Optional[Discovery::Duration]                                  $settle_run                 = undef,
  Optional[Discovery::Absolute_path]                             $puppet_state_dir           = undef,
  Optional[Boolean]                                              $enable_script_checks       = undef,
  Optional[Boolean]                                              $enable_local_script_checks = undef,
  Boolean                                                        $config_fallback            = true,
  Optional[Array[Discovery::Certname, 1]]                        $servers                    = undef,
  Optional[Array[Discovery::Certname]]                           $puppet_servers             = undef,
) {
  # A parameter that is named like a key of the configuration sets that key, except for these.
  $indirect = ['acl', 'config_fallback', 'crl_url', 'datacenters', 'policies', 'tls', 'watches']
  $converted = { 'acl' => $acl.unwrap, 'audit' => $audit_log, 'tls' => $tls ? { 'puppet' => undef, default => $tls } }
  $parameters = discovery::parameters(Discovery::Agent_config) - $indirect + $converted.discovery::without_undef

  $of_consul = if $consul_data { discovery::consul_config() } else { {} }
  $layers = [$config_defaults, $of_consul.unwrap, $config_hash.unwrap].map |$layer| {
    discovery::known_keys($layer.discovery::without_undef, Discovery::Agent_config)
  }
  # The package copies Puppet's certificates to this directory, whatever config_dir is.
  $certificates = '/etc/discovery/tls'
  $packaged = $install_method != 'none'
  $host = $facts.get('discovery_host', {})
  $certname = $trusted['certname'].lest || { $host.get('certname', $facts.get('networking.fqdn')) }
  $server_names = $servers.then |$names| { $names.map |$name| { $name.downcase }.unique }
  $explicit = discovery::overlay([$layers[2], $parameters])
  $derived = if $servers { discovery::of_servers($server_names, $certname, $explicit) } else { {} }
  $merged = discovery::overlay([$layers[0], $layers[1], $derived, $explicit])
  # 0.6.0 accepts server_certnames only with verify_server_hostname. The fact does not tell of a downgrade in this run.
  $is_pinned_to_old = "${package_ensure} ${package_source}" =~ /\A0\.6\.|discovery[_-]0\.6\.[^\/]*\z/
  $knows_certnames = ! $is_pinned_to_old and 'certnames' in $host.get('features', ['certnames'])
  # Only the package's unit copies the certificate before the agent starts.
  $has_unit = $packaged and $service_name == 'discovery'
  $own_tls = $host['own_tls'] or discovery::has_own_tls($merged)
  $has_certificate = $has_unit and 'certname' in $host
  $is_strict = $tls == 'puppet' and $tls_stage == 'required'
  $negotiates = ($tls == 'puppet' and ! $is_strict) or $tls_negotiate.lest || { $is_strict or ($has_certificate and ! $own_tls) }
  $uses_puppet_certificate = $is_strict or $negotiates
  $protects_key = $uses_puppet_certificate and $has_unit
  # The agent accepts at most 16 addresses.
  $crl_of_puppet = $host['crl_urls'].then |$urls| { $urls[0, 16] }.lest || { $host['crl_url'] }
  $revocations = $crl_url.lest || { if $uses_puppet_certificate and ($packaged or 'features' in $host) { $crl_of_puppet } }
  $takes_certnames = $is_strict or ($negotiates and $knows_certnames)
  $named = if $takes_certnames {
    { 'server_certnames' => $server_names }.discovery::without_undef + $merged
  } elsif $tls == 'puppet' or ($negotiates and ! $own_tls) {
    $merged - 'server_certnames'
  } else {
    $merged
  }
  $verifying = if $is_strict {
    discovery::puppet_tls($certificates, $certname, $named)
  } elsif $tls == 'puppet' {
    discovery::overlay([{ 'tls' => { 'https' => { 'verify_incoming' => true } } }, $named])
  } else {
    $named
  }
  # Not whether this machine has compiled the catalog: with several compilers, that would restart the agent again and again.
  $is_puppet_server = $facts.get('discovery_puppet.is_server') or $certname in $puppet_servers.lest || { [] }
  $trusting = if $is_puppet_server {
    $users = [$merged.get('access.trusted_users', []), 'puppet'].flatten.unique
    discovery::overlay([$verifying, { 'access' => { 'trusted_users' => $users } }])
  } else {
    $verifying
  }
  $falls_back = $config_fallback and $merged['config_fallback'] != false
  $no_fallback = if $config_fallback { {} } else { { 'config_fallback' => false } }
  $config = discovery::agent_config(discovery::tls_defaults($certificates, $trusting, $negotiates, $revocations) + $no_fallback)
  # Where the agent may keep its last good configuration.
  $unit_dir = if $packaged or $config_dir == '/etc/discovery' { '/var/lib/discovery' }
  $state_dirs = [$unit_dir, $config['data_dir']].filter |$dir| { $dir =~ NotUndef }.unique
  $content = discovery::config_content($config, [$config_hash, $of_consul, $acl].any |$one| { $one =~ Sensitive }, $config_mode)
  $has_unused_certificates = $packaged and 'tls_copies' in $host and !("${certificates}/" in String($content.unwrap))
  # An agent that is installed by other means may be a server by its options.
  $may_be_server = $config.get('server', ! $packaged)
  # The policies must exist before an upgraded cluster enforces them. A cluster of 0.6.0 that enforces policies already has
  # its own, and would give the permission to read all keys to every user of a Puppet server.
  $admits_puppet_servers = $may_be_server and $uses_puppet_certificate and ($knows_certnames or ! $is_strict)
  $puppet_server_policy = 'discovery-puppet-server-'

  $given = {
    'owner'           => $config_owner,
    'group'           => $group,
    'definition_mode' => $definition_mode,
    'directory_mode'  => $directory_mode,
    'manage_data_dir' => $manage_data_dir,
    'manage_service'  => $manage_service,
  }.discovery::without_undef
  $snapshots_dir = discovery::snapshots_dir($config)
  # The settings that the private classes and defines use.
  $chosen = discovery::install_defaults($packaged, $config['data_dir'], $config_owner, $group) + $given
  # Computed once, because a catalog may have hundreds of services and checks.
  $reports_services = discovery::reports_services()
  $definition_validation = discovery::validation($validate, $command, 'service')

  if $ensure == 'present' {
    if ! $may_be_server and $config.get('retry_join', []).empty and $config.get('start_join', []).empty {
      $remedy = "set servers of the class discovery to the servers' certnames, or discovery::servers in Hiera"
      discovery::warn("discovery: this client agent is given no server, so it registers and answers nothing until it is joined: ${remedy}")
    }
    contain discovery::install
    contain discovery::config
    contain discovery::daemon

    Class['discovery::install'] -> Class['discovery::config'] -> Class['discovery::daemon']
    if $has_unused_certificates and ! $uses_puppet_certificate {
      contain discovery::certificates_removal
      Class['discovery::daemon'] -> Class['discovery::certificates_removal']
    }
  } else {
    contain discovery::removal
  }
  contain discovery::declarations
  if $admits_puppet_servers {
    contain discovery::puppet_servers
  }
}
