# frozen_string_literal: true

# The source of this file is in puppet-module. The other modules have generated copies; see CONTRIBUTING.md.

require 'net/http'
require 'openssl'

module PuppetX
  module Discovery
    # The certificates of HTTPS requests to an agent. The constructor reads the files, and raises
    # ArgumentError if one is unusable. No message contains the content of a file.
    #
    # @api private
    class Tls
      # @param options `tls`, `tls_server_name`, `ca_file`, `crl_file`, `cert_file` and `key_file`
      # @param user how a message names the user who reads the files
      def initialize(options, user = 'the user that runs Puppet')
        given = (options['tls'] == 'puppet' ? of_puppet(options) : {}).merge(options)
        raise ArgumentError, 'only one of cert_file and key_file is set: set both' if given.key?('cert_file') != given.key?('key_file')

        @user = user
        @server_name = given['tls_server_name']
        @store = store(given)
        return unless given.key?('cert_file')

        @certificate, *@chain = read(given, 'cert_file', 'CERTIFICATE') { |pem| OpenSSL::X509::Certificate.new(pem) }
        # With a passphrase, even an empty one, OpenSSL does not ask for one on the terminal.
        @key = read(given, 'key_file', 'PRIVATE KEY') { |pem| OpenSSL::PKey.read(pem, '') }.first
        return if @certificate.check_private_key(@key)

        raise ArgumentError, "the key_file #{given['key_file']} does not belong to #{given['cert_file']}: use the key of that certificate"
      end

      # Returns a connection that is not yet open. The caller sets its address, because the server name is only verified.
      def connection(host, port)
        http = Net::HTTP.new(@server_name || host, port, nil)
        http.use_ssl = true
        http.verify_mode = OpenSSL::SSL::VERIFY_PEER
        http.cert_store = @store
        http.cert = @certificate
        http.key = @key
        http.extra_chain_cert = @chain if @chain&.any? && http.respond_to?(:extra_chain_cert=)
        http
      end

      def inspect
        self.class.name
      end

      private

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

      def read(given, option, label, &parse)
        blocks = File.binread(given[option]).scan(/-----BEGIN [A-Z ]*#{label}-----.*?-----END [A-Z ]*#{label}-----/m).uniq
        raise OpenSSL::OpenSSLError if blocks.empty?

        blocks.map(&parse)
      rescue OpenSSL::OpenSSLError
        raise ArgumentError, "the #{option} #{given[option]} has no valid #{label}: use a PEM file without a passphrase"
      rescue SystemCallError => e
        raise ArgumentError, "the #{option} #{given[option]} cannot be read (#{e.class.new.message}): give read access to #{@user}"
      end
    end
  end
end
