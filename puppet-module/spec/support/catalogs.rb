# frozen_string_literal: true

# What the specs of catalogs need beside the matchers of rspec-puppet.
module Catalogs
  # Values for parameters and expectations, in examples and in their groups.
  module Values
    def sensitive(value)
      RSpec::Puppet::Sensitive.new(value)
    end

    # Returns a value that is passed as this Puppet code.
    def code(text)
      RSpec::Puppet::RawString.new(text)
    end

    # Returns a pattern for texts that contain all these parts.
    def containing(*parts)
      /\A#{parts.map { |part| "(?=.*#{Regexp.escape(part)})" }.join}/m
    end

    # Returns the exact text of a file with these data: keys in order, two spaces for each level.
    def json(data)
      # Versions of the library json differ in the layout of an empty object.
      "#{JSON.pretty_generate(sorted(data)).gsub(/\{\n *\}/, '{}')}\n"
    end

    def config_file
      '/etc/discovery/agent.json'
    end

    def definition_file(name)
      "/etc/discovery/puppet.d/#{name}.json"
    end

    def drop_in(name)
      "/etc/systemd/system/discovery.service.d/#{name}.conf"
    end

    def repository
      { url: 'https://example.lan/discovery/', key: "-----BEGIN PGP PUBLIC KEY BLOCK-----\n\nbWFu\n-----END PGP PUBLIC KEY BLOCK-----\n" }
    end

    private

    def sorted(data)
      case data
      when Hash then data.to_h { |key, value| [key.to_s, sorted(value)] }.sort.to_h
      when Array then data.map { |value| sorted(value) }
      else data
      end
    end
  end

  # Contexts that differ in their parameters.
  module Groups
    # Declares a context with these parameters, and optionally with further facts.
    def with_params(params, facts = nil, &examples)
      context "with #{params.empty? ? 'defaults' : params.inspect}#{" and the facts #{facts}" if facts}" do
        let(:params) { params }
        let(:facts) { facts } if facts
        class_exec(&examples)
      end
    end

    # Declares an example for each row: parameters, and a part of the error. Every error must also match `always`.
    def refuses(table, always = //)
      table.each do |params, part|
        with_params(params) do
          it("fails with: #{part}") { is_expected.to compile.and_raise_error(/\A(?=#{always})#{containing(part)}/) }
        end
      end
    end
  end

  # Parts of the catalog of an example.
  module Examples
    # Returns the text of a file, even if it is sensitive.
    def content(path)
      expect(catalogue).to contain_file(path)
      catalogue.resource('File', path)[:content]
    end

    def resources(type)
      catalogue.resources.select { |resource| resource.type == type }
    end

    def titles(type)
      resources(type).map(&:title)
    end

    # Returns the warnings of the compilation. Most examples have no need for a server, so that warning is left out.
    def warnings
      catalogue.warnings.grep_v(/is given no server/)
    end
  end

  # Stores the warnings with their catalog, because rspec-puppet compiles it once for several examples.
  module Warnings
    def catalog(*)
      logs = []
      collector = Puppet::Test::LogCollector.new(logs)
      Puppet::Util::Log.newdestination(collector)
      super.tap do |catalog|
        catalog.define_singleton_method(:warnings) { logs.select { |log| log.level == :warning }.map(&:message) }
      end
    ensure
      Puppet::Util::Log.close(collector)
    end

    RSpec::Puppet::Adapters.get.class.prepend(self)
  end
end

RSpec::Matchers.define :hide_file do |path|
  match do |catalogue|
    @file = catalogue.call.resource('File', path)
    @file && @file.sensitive_parameters == [:content] && @file[:show_diff] == false
  end
  supports_block_expectations

  description { "hide the content of #{path} from logs and reports" }
  failure_message do
    next "expected a File[#{path}]" unless @file

    "expected #{@file} to have sensitive content and no diff, but it has the sensitive parameters " \
      "#{@file.sensitive_parameters} and show_diff => #{@file[:show_diff].inspect}"
  end
end

RSpec.shared_context 'on a server' do
  let(:pre_condition) { "class { 'discovery': server => true }" }
end

RSpec.shared_examples 'a file with a secret' do |path|
  it 'writes the secret and hides the file' do
    expect(content(path)).to include('s3cr3t')
    is_expected.to contain_file(path).with_mode('0640')
    is_expected.to hide_file(path)
  end
end
