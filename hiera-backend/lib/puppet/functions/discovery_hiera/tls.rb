# frozen_string_literal: true

require 'openssl'

# @summary Reads the certificates of a level with HTTPS. No message contains the content of a file.
#
# @api private
Puppet::Functions.create_function(:'discovery_hiera::tls') do
  # @param options those of `tls`, `tls_server_name`, `ca_file`, `crl_file`, `cert_file` and `key_file` that are set
  # @return [Hash] `server_name`, and OpenSSL's objects `store`, `certificate`, `chain` and `key`
  dispatch :tls do
    param 'Hash[String, Any]', :options
  end

  def tls(options)
    refuse("the option '#{options.keys.first}' has no effect without HTTPS: set 'tls: true'") unless options['tls']
    given = (options['tls'] == 'puppet' ? of_puppet(options) : {}).merge(options)
    refuse('only one of cert_file and key_file is set: set both') if given.key?('cert_file') != given.key?('key_file')
    { 'server_name' => given['tls_server_name'], 'store' => store(given) }.merge(given.key?('cert_file') ? identity(given) : {})
  end

  # Puppet's revocation lists apply only to Puppet's authority.
  def of_puppet(options)
    revokes = Puppet[:certificate_revocation] && !options.key?('ca_file') && File.exist?(Puppet[:hostcrl])
    { 'tls_server_name' => Puppet[:certname], 'ca_file' => Puppet[:localcacert], 'crl_file' => (Puppet[:hostcrl] if revokes),
      'cert_file' => Puppet[:hostcert], 'key_file' => Puppet[:hostprivkey] }.compact
  end

  def store(given)
    store = OpenSSL::X509::Store.new
    if given.key?('ca_file')
      read(given, 'ca_file', 'CERTIFICATE') { |pem| store.add_cert(OpenSSL::X509::Certificate.new(pem)) }
    else
      store.set_default_paths
    end
    if given.key?('crl_file')
      read(given, 'crl_file', 'X509 CRL') { |pem| store.add_crl(OpenSSL::X509::CRL.new(pem)) }
      store.flags = OpenSSL::X509::V_FLAG_CRL_CHECK
    end
    store
  end

  def identity(given)
    certificate, *chain = read(given, 'cert_file', 'CERTIFICATE') { |pem| OpenSSL::X509::Certificate.new(pem) }
    # With a passphrase, even an empty one, OpenSSL does not ask for one on the terminal.
    key = read(given, 'key_file', 'PRIVATE KEY') { |pem| OpenSSL::PKey.read(pem, '') }.first
    return { 'certificate' => certificate, 'chain' => chain, 'key' => key } if certificate.check_private_key(key)

    refuse("the key_file #{given['key_file']} does not belong to #{given['cert_file']}: use the key of that certificate")
  end

  def read(given, option, label, &parse)
    blocks = File.binread(given[option]).scan(/-----BEGIN [A-Z ]*#{label}-----.*?-----END [A-Z ]*#{label}-----/m).uniq
    raise OpenSSL::OpenSSLError if blocks.empty?

    blocks.map(&parse)
  rescue OpenSSL::OpenSSLError
    refuse("the #{option} #{given[option]} has no valid #{label}: use a PEM file without a passphrase")
  rescue SystemCallError => e
    refuse("the #{option} #{given[option]} cannot be read (#{e.class.new.message}): give read access to the user that compiles catalogs")
  end

  def refuse(problem)
    raise Puppet::DataBinding::LookupError, "discovery_hiera: #{problem}"
  end
end
