# frozen_string_literal: true

# After Puppet has loaded a plugin, even a needless require makes Ruby 3.1 resolve the paths of all loaded files.
require 'rubygems/text' unless defined?(Gem::Text)

# @summary Corrects or refuses unknown keys of the agent's configuration.
#
# The agent refuses to start with an unknown key. If exactly one known key is similar, the key is
# corrected, with a warning that contains both. Any other unknown key fails the catalog, so that the
# error appears before it stops an agent.
#
# @api private
#
# @example corrected to `recursors`, with a warning
#   discovery::known_keys({ 'recusors' => ['192.0.2.1'] }, Discovery::Agent_config)
Puppet::Functions.create_function(:'discovery::known_keys') do
  # @param given the configuration with the keys of the Puppet code
  # @param known a Struct type with the known keys
  # @return [Hash[String[1], Any]] the configuration with known keys only
  dispatch :correct do
    param 'Hash[String[1], Any]', :given
    param 'Type', :known
    return_type 'Hash[String[1], Any]'
  end

  def correct(given, known)
    known = known.resolved_type if known.respond_to?(:resolved_type)
    names = known.elements.map(&:name)
    given.each_with_object({}) do |(key, value), corrected|
      name = names.include?(key) ? key : known_name(key, names)
      if name != key
        refuse_duplicate(key, name) if given.key?(name) || corrected.key?(name)
        call_function('discovery::warn', "discovery: the configuration has the unknown key '#{key}', which Puppet writes " \
                                 "as '#{name}': correct it in the Puppet code")
      end
      corrected[name] = value
    end
  end

  def known_name(key, names)
    if %w[service services check checks].include?(key)
      raise ArgumentError, "discovery: the configuration has the key '#{key}', but services and checks have their " \
                           'own files: use discovery::service and discovery::check, or the parameters "services" and "checks"'
    end
    underscored = key.tr('-', '_')
    return underscored if names.include?(underscored)

    nearest(key, names)
  end

  # Allows two typing errors in a key of more than five letters, and one in a shorter key.
  def nearest(key, names)
    errors = key.length > 5 ? 2 : 1
    text = Object.new.extend(Gem::Text)
    best, second = names.map { |name| [text.levenshtein_distance(key, name), name] }.sort
    # 'datacentre' is as near to 'datacenters' as to 'datacenter'.
    return best[1] if best[0] <= errors && (second[0] > best[0] || second[1] == "#{best[1]}s")

    hint = best[0] <= key.length / 2 ? "remove it or use the similar key '#{best[1]}'" : 'remove it'
    raise ArgumentError, "discovery: the configuration has the unknown key '#{key}', with which the agent would " \
                         "refuse to start: #{hint}"
  end

  def refuse_duplicate(key, name)
    raise ArgumentError, "discovery: the configuration has the key '#{name}' and the unknown key '#{key}', " \
                         "which is similar: keep only '#{name}'"
  end
end
