# frozen_string_literal: true

require 'json'
require 'openssl'

# What the class `discovery` must know about a node to give Puppet's certificate and state to the agent.
#
#   certname    the name of Puppet's certificate; absent unless a valid one is in a usual ssldir
#   ssldir      the directory of Puppet's certificates
#   state_dirs  the directories of the summary, the report and the locks of Puppet's runs
#   crl_url     where the authority publishes its revocation lists; absent if Puppet does not use
#               them, or finds the authority by SRV records
#   crl_urls    that address and its alternatives from server_list; absent if it has none
#   own_tls     whether a file in conf.d configures or demands certificates
#   tls_copies  true if the class has asked the package for copies of Puppet's certificate; otherwise absent
#   features    the features of the installed package; absent if it is not installed
#   yumrepo     whether Puppet has that resource type; absent without dnf's directory of repositories
Facter.add(:discovery_host) do
  confine kernel: 'Linux'

  # Only with these does the class use the certificate without being asked to.
  ssl_directories = ['/var/lib/puppet/ssl', '/etc/puppetlabs/puppet/ssl']
  program = '/usr/lib/discovery/bin/discovery'
  feature_list = '/usr/share/discovery/features'
  copies = '/etc/discovery/tls/certname'
  own_directory = '/etc/discovery/conf.d'
  # Files without these words configure no TLS in any format, so most hosts start no program.
  tls_words = /(ca|cert|key).?file|ca.?path|verify.?(incoming|outgoing|server)/i
  # The limit for the agent's verdict, in seconds. It needs less than one.
  time_limit = 10
  # The limit for one file, in bytes; the agent reads no longer one.
  longest = 1024 * 1024

  read = lambda do |path|
    File.file?(path) ? File.binread(path, longest).to_s : ''
  rescue SystemCallError
    ''
  end

  certname = lambda do
    name = Puppet[:certname]
    next unless ssl_directories.include?(Puppet[:ssldir]) && name.match?(/\A[\w-][\w.-]*\z/)

    authority, certificate, key = ['certs/ca', "certs/#{name}", "private_keys/#{name}"].map do |file|
      read.call("#{Puppet[:ssldir]}/#{file}.pem")
    end
    next if authority.empty? || key.empty? || key.include?('ENCRYPTED')

    name if OpenSSL::X509::Certificate.new(certificate).not_after > Time.now
  rescue OpenSSL::X509::CertificateError
    nil
  end

  # An explicit ca_server has priority over server_list, as in Puppet's agent. SRV records are not looked up.
  crl_urls = lambda do
    explicit = Puppet.settings.set_by_config?(:ca_server)
    next [] if !Puppet[:certificate_revocation] || (Puppet[:use_srv_records] && !explicit)

    servers = explicit ? [] : Puppet[:server_list].map { |host, port| [host, port || Puppet[:serverport]] }
    servers = [[Puppet[:ca_server].to_s, Puppet[:ca_port]]] if servers.empty?
    servers.reject { |host, _port| host.empty? }.map do |host, port|
      host = "[#{host}]" if host.include?(':') && !host.start_with?('[')
      "https://#{host}:#{port}/puppet-ca/v1/certificate_revocation_list/ca"
    end.uniq
  end

  state_dirs = lambda do
    files = %i[lastrunfile lastrunreport agent_catalog_run_lockfile agent_disabled_lockfile]
    files.map { |setting| File.dirname(Puppet[setting]) }.uniq
  end

  # Returns the verdict of the installed agent; nil if it gives none in time, as before 0.7.0, or cannot read a file.
  configures_tls = lambda do
    next unless File.exist?(program)

    verdict = JSON.parse(Facter::Core::Execution.execute("#{program} validate -format=json #{own_directory}", timeout: time_limit))
    verdict['Tls'] if verdict['Tls'] || verdict['Valid']
  rescue Facter::Core::Execution::ExecutionFailure, JSON::ParserError
    nil
  end

  # Without a verdict, an agent that lacks Puppet's key does not get it, and one that has it is not reconfigured.
  own_tls = lambda do
    next false if Dir.glob("#{own_directory}/*").none? { |path| read.call(path).match?(tls_words) }

    verdict = configures_tls.call
    verdict.nil? ? !File.exist?(copies) : verdict
  end

  setcode do
    next unless defined?(Puppet) && Puppet.respond_to?(:settings)

    features = read.call(feature_list).dup.force_encoding('UTF-8').scrub.scan(/^\w+$/) if File.exist?(program)
    urls = crl_urls.call
    {
      'certname' => certname.call,
      'ssldir' => Puppet[:ssldir],
      'state_dirs' => state_dirs.call,
      'crl_url' => urls.first,
      'crl_urls' => (urls if urls.size > 1),
      'own_tls' => own_tls.call,
      'tls_copies' => (true if File.exist?(copies)),
      'yumrepo' => (!Puppet::Type.type(:yumrepo).nil? if File.directory?('/etc/yum.repos.d')),
      'features' => features,
    }.compact
  end
end
