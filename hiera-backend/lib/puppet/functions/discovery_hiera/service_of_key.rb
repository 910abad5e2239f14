# frozen_string_literal: true

# @summary Returns the service that a key such as `discovery::endpoints::db?tag=primary&min=1` names.
#
# @api private
Puppet::Functions.create_function(:'discovery_hiera::service_of_key') do
  # @param key a Hiera key that begins with `discovery::endpoints::` or `discovery::host_ports::`
  # @return [Hash] an entry like those of the option `services`; the caller checks its values
  dispatch :service_of_key do
    param 'String[1]', :key
  end

  def service_of_key(key)
    name, _, query = key.split('::', 3).last.partition('?')
    refuse(key, 'names no service', 'write the service name after the prefix') if name.empty?
    query.split('&').each_with_object('service' => unescape(key, name)) do |pair, service|
      option, value = pair.split('=', 2)
      refuse(key, "has '#{pair}', which is not OPTION=VALUE", 'write options as in ?tag=primary&min=2') if value.nil?
      refuse(key, "sets '#{option}' twice", 'remove one') if service.key?(option)
      service[option] = typed(option, unescape(key, value))
    end
  end

  def typed(option, value)
    return Integer(value, 10) if option == 'min' && value.match?(/\A[0-9]+\z/)
    return value == 'true' if option == 'passing' && %w[true false].include?(value)

    value
  end

  # Hiera splits keys at dots, so names and values may be percent-encoded.
  def unescape(key, text)
    plain = text.b.gsub(/%(\h\h)/n) { Regexp.last_match(1).hex.chr }.force_encoding(Encoding::UTF_8)
    plain.valid_encoding? ? plain : refuse(key, 'is not valid UTF-8', 'correct its percent-encoding')
  end

  def refuse(key, why, remedy)
    raise Puppet::DataBinding::LookupError, "discovery_hiera: the key '#{key}' #{why}: #{remedy}"
  end
end
