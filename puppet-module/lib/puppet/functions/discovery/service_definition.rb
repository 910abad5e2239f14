# frozen_string_literal: true

# @summary Converts a service to the form of its definition file.
#
# A service that the agent would refuse fails the catalog, with a message that contains the remedy.
# The function runs for each service, and would take ten times as long in the Puppet language.
#
# @api private
#
# @example
#   discovery::service_definition({ 'name' => 'puppetmaster', 'port' => '8140' }, 'the service')
Puppet::Functions.create_function(:'discovery::service_definition') do
  # @param given the service with the keys of the Puppet code
  # @param what the description of the service in error messages
  # @return [Hash[String[1], NotUndef]] the service with the agent's keys: ports as numbers, metadata as strings, all checks in one list
  dispatch :convert do
    param 'Discovery::Service_definition', :given
    param 'String[1]', :what
    return_type 'Hash[String[1], NotUndef]'
  end

  def convert(given, what)
    service = call_function('discovery::without_undef', given)
    refuse_mesh(service, what)
    if service.key?('token')
      call_function('discovery::warn',
                    "discovery: #{what} has a token, which Puppet leaves out because a definition in a file needs no token")
    end
    checks(service, what).merge(service.to_h { |key, value| [key, written(key, value)] }.compact)
  end

  def refuse_mesh(service, what)
    key = %w[connect kind proxy].find { |name| service.key?(name) }
    return unless key

    raise ArgumentError, "discovery: #{what} has #{key}, which configures a service mesh, and the agent does not support one: remove #{key}"
  end

  def checks(service, what)
    converted = service.values_at('check', 'checks').flatten.compact.map.with_index(1) do |check, number|
      call_function('discovery::check_definition', check, "check #{number} of #{what}")
    end
    converted.empty? ? {} : { 'checks' => converted }
  end

  # Nil for a key that the file leaves out.
  def written(key, value)
    case key
    when 'id', 'name', 'address', 'weights', 'protect_threshold', 'max_unavailable', 'contact' then value
    when 'tags', 'announce', 'enable_tag_override' then value unless agent_defaults[key] == value
    when 'port' then Integer(value)
    when 'meta' then call_function('discovery::meta', value)
    when 'tagged_addresses' then call_function('discovery::tagged_addresses', value)
    end
  end

  def agent_defaults
    { 'tags' => [], 'announce' => 'at_once', 'enable_tag_override' => false }
  end
end
