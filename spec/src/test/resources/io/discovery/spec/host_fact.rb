# frozen_string_literal: true

# Prints a fact of the module as JSON. No other fact than the kernel is resolved.
#
# usage: ruby host_fact.rb HOME CERTIFICATE FACT
#   HOME          the directory with fact.rb and conf/puppet.conf
#   CERTIFICATE   the certificate to create: valid, expired or missing
#   FACT          the name of the fact in fact.rb

require 'facter'
require 'fileutils'
require 'json'
require 'puppet'

home, state, name = ARGV
ssl = "#{home}/var/lib/puppet/ssl"
Puppet.initialize_settings(['--confdir', "#{home}/conf", '--vardir', "#{home}/var", '--ssldir', ssl])

unless state == 'missing'
  key = OpenSSL::PKey::EC.generate('prime256v1')
  certificate = OpenSSL::X509::Certificate.new
  certificate.subject = certificate.issuer = OpenSSL::X509::Name.parse("/CN=#{Puppet[:certname]}")
  certificate.public_key = key
  certificate.not_before = Time.at(0)
  certificate.not_after = Time.now + (state == 'valid' ? 3600 : -3600)
  certificate.sign(key, 'SHA256')
  { localcacert: certificate, hostcert: certificate, hostprivkey: key }.each do |setting, content|
    FileUtils.mkdir_p(File.dirname(Puppet[setting]))
    File.write(Puppet[setting], content.to_pem)
  end
end

load "#{home}/fact.rb"
puts JSON.generate(Facter.value(name))
