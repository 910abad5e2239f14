# frozen_string_literal: true

# Processes the agent's last report with discovery_expected as a server does, and prints the request to the
# agent instead of sending it.
#
# usage: ruby process_report.rb MODULE SETTING...

require 'json'
require 'puppet'

$LOAD_PATH << "#{ARGV.shift}/lib"
Puppet.initialize_settings(ARGV)
Puppet::ApplicationSupport.push_application_context(Puppet::Util::RunMode[:user])
# The saved report has the same data as the one that was sent.
saved = File.read(Puppet[:lastrunreport]).sub(/\A--- !.*/, '---')
report = Puppet::Transaction::Report.convert_from(:json, JSON.generate(YAML.unsafe_load(saved)))

Puppet::Reports.report(:discovery_expected).define_singleton_method(:request) do |_agent, method, path, body = ''|
  puts "#{method} #{path}", body.lines
  Struct.new(:status).new(200)
end
# As on the JRuby of Puppet Server 7.
Array.undef_method(:filter_map)
report.extend(Puppet::Reports.report(:discovery_expected)).process
