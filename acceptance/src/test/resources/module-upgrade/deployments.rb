# frozen_string_literal: true

# Deploys a released version of the modules and the current one to running servers. It prints only what is wrong.
#
# usage: ruby deployments.rb HOME AGENT_PORT VERSION RELEASED_CHECKOUT CURRENT_CHECKOUT

require_relative 'server'

home, port, version, released, current = ARGV
server = Server.new(home, port.to_i)
versions = { released => version, current => JSON.parse(File.read("#{current}/puppet-module/metadata.json"))['version'] }
rule = 'see "Code in a Puppet server" in CONTRIBUTING.md'
processors = %i[discovery discovery_expected]

fresh = versions.to_h do |checkout, number|
  server.deploy('production', checkout)
  found = server.forked do
    processors.each { |name| server.clean_node('production', name) }
    { catalog: server.compile('production', number), types: server.types('production'),
      required: $LOADED_FEATURES.grep(%r{/puppet_x/discovery}).map { |path| File.basename(path) } }
  end
  [checkout, found]
end

shared = fresh[current]['required'] - ['isolated.rb']
warn "a server requires #{shared.join(', ')}: #{rule}" if shared.any?

loaders = versions.keys.flat_map { |checkout| Dir["#{checkout}/puppet-module/lib/puppet_x/discovery/isolated.rb"] }
warn "isolated.rb has changed: #{rule}" if loaders.uniq { |path| File.readlines(path).grep_v(/\A\s*#/) }.size > 1

fresh[released]['types'].each do |name, interface|
  warn "the type #{name} has changed from #{interface}: #{rule}" unless fresh[current]['types'][name] == interface
end

# An upgrade and a downgrade, each in place and in a second environment.
versions.keys.permutation do |first, second|
  server.deploy('production', first)
  server.forked do
    server.compile('production', versions[first])
    server.clean_node('production', processors.first)
    [{ 'trial' => second, 'production' => first }, { 'production' => second }].each do |environments|
      server.forked do
        server.deploy(*environments.first)
        environments.each do |name, checkout|
          same = server.compile(name, versions[checkout]) == fresh[checkout]['catalog']
          warn "#{versions[checkout]} in #{name} has another catalog after #{versions[first]} was loaded: #{rule}" unless same
          processors.each { |processor| server.clean_node(name, processor) }
        end
      end
    end
  end
end

# After pluginsync, a node may apply the catalog that it or its server has cached.
server.deploy('production', current)
versions.each do |checkout, number|
  guarded = server.forked do
    server.within('production') do |environment|
      resources = fresh[checkout]['catalog'].select { |resource| resource['type'].match?(/\A(Discovery_|Service\z)/) }
      Puppet.push_context(loaders: Puppet::Pops::Loaders.new(environment))
      catalog = Puppet::Resource::Catalog.from_data_hash('resources' => resources, 'environment' => 'production').to_ral
      instances = catalog.resources.select { |resource| resource.type == :discovery_rolling_restart }
      instances.flat_map { |instance| instance.whole_run? ? 'the run' : instance.managed.map(&:ref) }
    end
  end
  wanted = ['Service[nginx]', 'the run']
  warn "a catalog of #{number} guards #{guarded}, not #{wanted}" unless guarded == wanted
end
