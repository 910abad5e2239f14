# frozen_string_literal: true

require 'json'
require 'yaml'

# @summary Returns the values of a document in JSON or YAML.
#
# It reads what Puppet's `yaml_data` reads. A scalar for which Puppet has no value, such as a date or `::1`, is
# the string as it is written. Users with write access to documents may not be allowed to write code, so Ruby
# classes are refused.
#
# @api private
Puppet::Functions.create_function(:'discovery_hiera::parse') do
  # @param uri the document, for messages
  # @param text its content
  # @return [Hash] the values by Hiera key
  dispatch :parse do
    param 'String[1]', :uri
    param 'String', :text
  end

  def parse(uri, text)
    text = text.delete_prefix("\uFEFF")
    values = begin
      JSON.parse(text)
    rescue JSON::ParserError
      yaml(uri, text)
    end
    return values if values.is_a?(Hash)
    return {} unless values

    refuse(uri, "is not a hash but of the type #{values.class.name.downcase}", 'write keys with values')
  rescue Psych::BadAlias
    # The message has the name of the alias, which may be a password that begins with an asterisk.
    refuse(uri, 'cannot be read as JSON or YAML: an alias has no anchor', "quote values that begin with '*'")
  rescue Psych::Exception => e
    refuse(uri, "cannot be read as JSON or YAML: #{e.message}", 'correct it')
  end

  # The steps of YAML.safe_load, which has no limit for aliases and fails at the first date.
  def yaml(uri, text)
    document = YAML.parse(text)
    return unless document

    # A few lines with aliases of aliases could otherwise fill the memory of the Puppet server.
    if document.any?(Psych::Nodes::Alias) && expanded_size(document.root, {}) > 16 << 20
      refuse(uri, 'has aliases that expand to more than 16 MiB, or that contain themselves', 'use fewer aliases')
    end
    quote_scalars(document)
    no_classes = Psych::ClassLoader::Restricted.new([], [])
    Psych::Visitors::ToRuby.new(Psych::ScalarScanner.new(no_classes), no_classes).accept(document)
  end

  # In bytes, with 32 for the object of each node.
  def expanded_size(node, anchors)
    return anchors.fetch(node.anchor, 0) if node.is_a?(Psych::Nodes::Alias)

    anchors[node.anchor] = Float::INFINITY if node.anchor
    size = 32 + (node.is_a?(Psych::Nodes::Scalar) ? node.value.bytesize : node.children.sum { |child| expanded_size(child, anchors) })
    anchors[node.anchor] = size if node.anchor
    size
  end

  def quote_scalars(document)
    scanner = Psych::ScalarScanner.new(Psych::ClassLoader::Restricted.new(['Symbol'], []))
    document.each do |parent|
      Array(parent.children).each_with_index do |node, index|
        next if !node.is_a?(Psych::Nodes::Scalar) || node.quoted

        quote(node, scanner, parent.is_a?(Psych::Nodes::Mapping) && index.even?)
      end
    end
  end

  # As in `yaml_data`, the key `:name` is `name`. Puppet has no hashes with keys such as `on`, `null` or `.nan`.
  def quote(node, scanner, key)
    return node.quoted = true if node.tag.to_s.start_with?('!ruby/sym')
    return unless [nil, '!'].include?(node.tag)

    value = scanner.tokenize(node.value)
    node.value = value.to_s if key && value.is_a?(Symbol)
    node.quoted = value.is_a?(Symbol) || (key && ([true, false, nil].include?(value) || (value.is_a?(Float) && value.nan?)))
  rescue Psych::DisallowedClass, ArgumentError
    node.quoted = true
  end

  def refuse(uri, why, remedy)
    raise Puppet::DataBinding::LookupError, "discovery_hiera: the document #{uri} #{why}: #{remedy}"
  end
end
