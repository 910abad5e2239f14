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
    json = "#{rendered(data, "\n", secrets)}\n"
    secrets.empty? ? json : Puppet::Pops::Types::PSensitiveType::Sensitive.new(json)
  end

  # JSON.pretty_generate formats empty hashes and arrays differently between releases, so a file would
  # change with the Ruby version that compiles the catalog.
  def rendered(value, margin, secrets)
    inner = "#{margin}  "
    case value
    when Puppet::Pops::Types::PSensitiveType::Sensitive then rendered(value.unwrap, margin, secrets << true)
    when Hash then enclosed('{', sorted(value).map { |key, item| "#{text(key)}: #{rendered(item, inner, secrets)}" }, '}', margin)
    when Array then enclosed('[', value.map { |item| rendered(item, inner, secrets) }, ']', margin)
    when String then text(value)
    when Float then value.finite? ? JSON.generate(value) : refuse('a number that is not finite')
    when Integer, true, false, nil then JSON.generate(value)
    else refuse("a value of the type #{Puppet::Pops::Types::TypeCalculator.infer(value)}")
    end
  end

  def enclosed(left, items, right, margin)
    inner = "#{margin}  "
    items.empty? ? left + right : "#{left}#{inner}#{items.join(",#{inner}")}#{margin}#{right}"
  end

  def sorted(hash)
    hash.each_key { |key| refuse("the key #{key.inspect}, which is not a string") unless key.is_a?(String) }
    hash.sort
  end

  def text(value)
    utf8 = value.encode(Encoding::UTF_8)
    utf8.valid_encoding? ? JSON.generate(utf8) : raise(EncodingError)
  rescue EncodingError
    refuse('text that is not valid UTF-8')
  end

  def refuse(what)
    raise ArgumentError, "discovery::json cannot write #{what}: " \
                         'use strings, numbers, booleans, undef, arrays and hashes with string keys'
  end
end
