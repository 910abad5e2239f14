# frozen_string_literal: true

require 'fileutils'
require 'json'
require 'set'
require 'tmpdir'

# First, because Puppet asks for facts while it loads.
require_relative 'support/facts'
# rspec-puppet tries to load this library. JRuby has it on every system, and fails without the libraries of Windows.
$LOADED_FEATURES << 'win32/registry.rb' if RUBY_ENGINE == 'jruby'
require 'rspec-puppet'
require_relative 'support/catalogs'
require_relative 'support/shared_environment'

# The link is outside of the module, so that no tool that follows links finds a loop in it.
modules = Dir.mktmpdir('discovery-modules')
File.symlink(File.expand_path('..', __dir__), File.join(modules, 'discovery'))

RSpec.configure do |config|
  config.module_path = modules
  config.hiera_config = File.join(__dir__, 'fixtures', 'hiera', 'empty.yaml')
  config.setup_fixtures = false
  config.default_facts = Facts::DEFAULT
  # The default of each version, which rspec-puppet would turn off.
  config.strict_variables = !Facts::PUPPET_7

  config.include Facts::OfVersion
  config.include Catalogs::Values
  config.extend Catalogs::Values
  config.include Catalogs::Examples
  config.extend Catalogs::Groups

  # Providers of packages run programs of the machine while they load, and JRuby cannot fork for that.
  config.before { Puppet::Util::ExecutionStub.set { |command| raise Puppet::ExecutionFailure, "the specs do not run #{command}" } }

  config.before(:suite) { config.reporter.message("Puppet #{Puppet.version} on #{RUBY_ENGINE} #{RUBY_ENGINE_VERSION}") }
  config.after(:suite) { FileUtils.remove_entry(modules) }
end
