# frozen_string_literal: true

require 'openssl'

# What the classes `discovery` and `discovery::puppet_srv` must know about Puppet on a node.
#
#   names       the host names that Puppet's certificate covers; absent without a certificate
#   authority   the host to which Puppet sends requests for certificates if it uses no SRV records
#   servers     the hosts that Puppet tries after those of SRV records: server_list, or else server
#   is_server   true if Puppet Server or OpenVox Server is installed; otherwise absent
#   config      the path of puppet.conf
#   settings    those of ca_server, srv_domain and use_srv_records that are set there
Facter.add(:discovery_puppet) do
  confine kernel: 'Linux'

  server_programs = ['/usr/bin/puppetserver', '/opt/puppetlabs/bin/puppetserver']

  # As in TLS clients, the common name counts only if there are no alternative names.
  names = lambda do
    certificate = OpenSSL::X509::Certificate.new(File.binread(Puppet[:hostcert]))
    extension = certificate.extensions.find { |each| each.oid == 'subjectAltName' }
    found = extension ? extension.value.scan(/DNS:([^,\s]+)/).flatten : []
    found = certificate.subject.to_a.filter_map { |key, value| value if key == 'CN' } if found.empty?
    found.map(&:downcase)
  rescue SystemCallError, OpenSSL::X509::CertificateError
    nil
  end

  setcode do
    next unless defined?(Puppet) && Puppet.respond_to?(:settings)

    # The settings of `puppet agent`, also while `puppet apply` runs.
    agent = Puppet.settings.values(nil, :agent)
    explicit = %i[ca_server srv_domain use_srv_records].select { |name| Puppet.settings.set_by_config?(name, nil, :agent) }
    server_list = agent.interpolate(:server_list).filter_map(&:first)
    listed = explicit.include?(:ca_server) ? nil : server_list.first
    authority = (listed || agent.interpolate(:ca_server)).to_s
    {
      'names' => names.call,
      'authority' => authority.empty? ? nil : authority,
      'servers' => (server_list.empty? ? [agent.interpolate(:server).to_s] : server_list).reject(&:empty?),
      'is_server' => (true if server_programs.any? { |path| File.exist?(path) }),
      'config' => Puppet[:config],
      'settings' => explicit.to_h { |name| [name.to_s, agent.interpolate(name).to_s] },
    }.compact
  end
end
