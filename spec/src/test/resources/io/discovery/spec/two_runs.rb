# frozen_string_literal: true

# Applies a manifest twice in one process, as a Puppet daemon that does not fork.
#
# usage: ruby two_runs.rb HOME MODULES <MANIFEST

require 'fileutils'
require 'puppet'

home, modules = ARGV
Puppet.initialize_settings(
  %w[confdir codedir vardir publicdir logdir rundir].flat_map { |dir| ["--#{dir}", "#{home}/#{dir}"] }
)
Puppet::Util::Log.newdestination(:console)
FileUtils.mkdir_p(Puppet[:statedir])
Puppet[:code] = $stdin.read
environment = Puppet::Node::Environment.create(:specs, [modules])
Puppet.override(environments: Puppet::Environments::Static.new(environment), current_environment: environment) do
  catalog = Puppet::Parser::Compiler.compile(Puppet::Node.new('node.example.lan', environment: environment))
  Puppet.override(loaders: Puppet::Pops::Loaders.new(environment)) { 2.times { catalog.to_ral.apply } }
end
