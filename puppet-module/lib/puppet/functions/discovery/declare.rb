# frozen_string_literal: true

# After Puppet has loaded a plugin, even a needless require makes Ruby 3.1 resolve the paths of all loaded files.
require 'rubygems/text' unless defined?(Gem::Text)

# @summary Notes a service or check, so that all of them are judged together when the catalog is complete.
#
# An id that is declared twice, or a check that misses the id of its service, then fails the catalog. Each check of a
# declared service moves into the file of that service: Puppet replaces a file atomically, so the agent never sees a
# part of a declaration.
#
# @api private
#
# @example
#   discovery::declare('check', 'disk', { 'id' => 'disk', 'ttl' => '1m' }) # => undef
Puppet::Functions.create_function(:'discovery::declare', Puppet::Functions::InternalFunction) do
  # @param kind the type of the calling resource
  # @param id the id of the service or check; for an external service, NODE/ID
  # @param definition its keys as the agent reads them; undef if it is absent
  # @param service_id the service of a check
  # @return [Undef]
  dispatch :declare do
    scope_param
    param 'Enum[service, check, external]', :kind
    param 'String[1]', :id
    param 'Optional[Hash]', :definition
    optional_param 'Optional[String[1]]', :service_id
    return_type 'Undef'
  end

  def declare(scope, kind, id, definition, service_id = nil)
    of_kind = declarations(scope.compiler).fetch(kind)
    refuse_duplicate(kind, id, of_kind[id][:resource], scope.resource) if of_kind.key?(id)
    of_kind[id] = { kind: kind, id: id, keys: definition, service_id: service_id, resource: scope.resource }
    nil
  end

  # Only a validator runs after all resources, also after the virtual and the collected ones.
  def declarations(compiler)
    compiler.instance_variable_get(:@discovery_declarations) || begin
      all = { 'service' => {}, 'check' => {}, 'external' => {} }
      function = self
      validator = Class.new(Puppet::Parser::Compiler::CatalogValidator) do
        define_method(:validate) { function.conclude(catalog, all) }
      end
      compiler.add_catalog_validator(validator)
      compiler.instance_variable_set(:@discovery_declarations, all)
    end
  end

  def conclude(catalog, all)
    return if call_function('getvar', 'discovery::ensure') == 'absent'

    services = all['service'].select { |_, one| one[:keys] }
    checks = all['check'].values
    present = checks.select { |check| check[:keys] }
    refuse_shared_check_ids(services.values, present)
    all['external'].values.group_by { |one| one[:keys]['node'] }.each_value { |of_node| refuse_shared_check_ids(of_node, []) }
    present.select { |check| check[:service_id] && !services.key?(check[:service_id]) }.each do |check|
      refuse_external(check, all['external'].values)
      examine_foreign(check, services, present)
    end
    checks.group_by { |check| check[:service_id] }.each do |id, own|
      combine(catalog, services[id], own.sort_by { |check| check[:id] }) if services.key?(id)
    end
  end

  def refuse_shared_check_ids(services, checks)
    users = checks.to_h { |check| [check[:id], check[:resource]] }
    services.each do |service|
      inner = service[:keys].fetch('checks', [])
      inner.each.with_index(1) do |check, number|
        id = check['id'] || ['service', service[:keys]['id'], *(number if inner.size > 1)].join(':')
        refuse_duplicate('check', id, users[id], service[:resource]) if users.key?(id)
        users[id] = service[:resource]
      end
    end
  end

  def refuse_duplicate(kind, id, first, second)
    users = first.equal?(second) ? "#{name_of(first)} has two checks with" : "#{name_of(first)} and #{name_of(second)} both use"
    refuse(second, "#{users} the #{kind} id '#{id}', which must be unique on its node: give one of them another id")
  end

  def refuse_external(check, externals)
    named = externals.find { |one| [*one[:keys].values_at('id', 'name'), one[:resource].title].include?(check[:service_id]) }
    return unless named

    refuse(check[:resource], "#{name_of(check[:resource])} applies to this node, so it would never run for " \
                             "#{name_of(named[:resource])}: move it into the parameter 'checks' of that resource")
  end

  # Its service may come from `conf.d` or from the API.
  def examine_foreign(check, services, checks)
    wanted = check[:service_id]
    problem = "#{name_of(check[:resource])} has service_id => '#{wanted}', but no discovery::service has that id"
    named = services.values.select { |service| [service[:keys]['name'], service[:resource].title].any? { |name| name.casecmp?(wanted) } }
    refuse(check[:resource], "#{problem}, so #{ids(named)} would be in DNS without this check: set service_id to the id") if named.any?

    text = Object.new.extend(Gem::Text)
    checked = checks.group_by { |one| one[:service_id] }
    likely = services.values.select do |service|
      text.levenshtein_distance(wanted, service[:id]) <= 1 || !(service[:keys].key?('checks') || checked.key?(service[:id]))
    end
    return if likely.empty?

    call_function('discovery::warn', "discovery: #{problem}. It runs only while conf.d or a program registers that id: " \
                                     "if it is meant for #{ids(likely)}, correct service_id")
  end

  # The file of a check stays in the catalog, as an absent one, for the relationships of that check.
  def combine(catalog, service, checks)
    unless catalog.resource('Discovery_service_checks', path(service))
      call_function('create_resources', 'discovery_service_checks', path(service) => {})
    end
    catalog.resource('Discovery_service_checks', path(service))[:files] = checks.to_h { |check| [check[:id], path(check)] }
    present = checks.select { |check| check[:keys] }
    return if present.empty?

    file, *others = [service, *present].map { |part| catalog.resource('File', path(part)) }
    # The compiler has already replaced each Sensitive content by its text and a mark.
    file[:content] = call_function('unwrap', call_function('discovery::content',
                                                           'service' => service[:keys], 'checks' => present.map { |check| check[:keys] }))
    others.each do |other|
      hide(file, other[:mode]) if other.sensitive_parameters.delete(:content)
      %i[content validate_cmd owner group mode].each { |name| other.delete(name) }
      other[:ensure] = 'absent'
    end
  end

  def hide(file, mode)
    file.sensitive_parameters |= [:content]
    file[:mode] = mode
    file[:show_diff] = false
  end

  def path(part)
    "#{closure_scope['discovery::config_dir']}/puppet.d/#{part[:kind]}_#{call_function('discovery::file_name', part[:id])}.json"
  end

  def ids(services)
    services.first(3).map { |service| "'#{service[:id]}'" }.join(' or ')
  end

  def name_of(resource)
    "#{resource.type}['#{resource.title}']"
  end

  def refuse(resource, message)
    raise Puppet::Parser::Compiler::CatalogValidationError.new("discovery: #{message}", resource.file, resource.line)
  end
end
