# frozen_string_literal: true

# After Puppet has loaded a plugin, even a needless require makes Ruby 3.1 resolve the paths of all loaded files.
require 'json' unless defined?(JSON.parse)

# @summary Renders data as JSON with sorted keys, so that equal data give equal files.
#
# A Sensitive value, at any depth, is written in clear text, because the agent has to read it. The
# whole text is then Sensitive, so that logs, reports and diffs do not show it. Values that JSON cannot
# represent (a regular expression, a type, binary data, `default`) are refused.
#
# @example a definition
#   discovery::json({ 'service' => { 'port' => 8140, 'name' => 'puppetmaster' } })
#
# @example a text with a secret is Sensitive
#   discovery::json({ 'token' => Sensitive('s3cr3t') }) =~ Sensitive # => true
Puppet::Functions.create_function(:'discovery::json') do
  # @param data the data to render
  # @return [Variant[String, Sensitive[String]]] the JSON text, indented by two spaces, with a newline at the end
  dispatch :render do
    param 'Any', :data
    return_type 'Variant[String, Sensitive[String]]'
  end

  def render(data)
    secrets = []
    text = "#{rendered(plain(data, secrets), "\n")}\n"
    secrets.empty? ? text : Puppet::Pops::Types::PSensitiveType::Sensitive.new(text)
  end

  # JSON.pretty_generate formats empty hashes and arrays differently between releases, so a file would
  # change with the Ruby version that compiles the catalog.
  def rendered(value, margin)
    inner = "#{margin}  "
    case value
    when Hash then enclosed('{', value.map { |key, item| "#{JSON.generate(key)}: #{rendered(item, inner)}" }, '}', margin)
    when Array then enclosed('[', value.map { |item| rendered(item, inner) }, ']', margin)
    else JSON.generate(value)
    end
  end

  def enclosed(left, items, right, margin)
    inner = "#{margin}  "
    items.empty? ? left + right : "#{left}#{inner}#{items.join(",#{inner}")}#{margin}#{right}"
  end

  def plain(value, secrets)
    case value
    when Puppet::Pops::Types::PSensitiveType::Sensitive
      secrets << true
      plain(value.unwrap, secrets)
    when Hash then sorted(value, secrets)
    when Array then value.map { |item| plain(item, secrets) }
    when String then text(value)
    when Float then number(value)
    when Integer, true, false, nil then value
    else refuse("a value of the type #{Puppet::Pops::Types::TypeCalculator.infer(value)}")
    end
  end

  def sorted(hash, secrets)
    hash.each_key { |key| refuse("the key #{key.inspect}, which is not a string") unless key.is_a?(String) }
    hash.sort.to_h { |key, value| [text(key), plain(value, secrets)] }
  end

  def text(value)
    utf8 = value.encode(Encoding::UTF_8)
    refuse('text that is not valid UTF-8') unless utf8.valid_encoding?
    utf8
  rescue EncodingError
    refuse('text that is not valid UTF-8')
  end

  def number(value)
    value.finite? ? value : refuse('a number that is not finite')
  end

  def refuse(what)
    raise ArgumentError, "discovery::json cannot write #{what}: " \
                         'use strings, numbers, booleans, undef, arrays and hashes with string keys'
  end
end
