# frozen_string_literal: true

# After Puppet has loaded a plugin, even a needless require makes Ruby 3.1 resolve the paths of all loaded files.
require 'digest' unless defined?(Digest)
require 'json' unless defined?(JSON.parse)

Puppet::Type.newtype(:discovery_secret_files) do
  @doc = <<-TEXT
    @summary Hides the diff of a file whose old content may have a secret. The class `discovery` declares it.

    The catalog tells only whether the new content has one. So a file in Puppet's `statedir` has the digests of the
    contents that are known to have none.

    @api private
  TEXT

  newparam(:name, namevar: true) { desc 'The directory of the configuration.' }

  # Puppet calls this before it applies any resource.
  def pre_run_check
    known = read
    harmless = files.to_h { |file| [file[:path], examine(file, known)] }
    File.write(list, JSON.generate(harmless)) unless noop? || harmless == known
  rescue SystemCallError => e
    files.each { |file| file[:show_diff] = false }
    debug("no diffs are shown: #{e.message}")
  end

  private

  # Returns the digests without a secret that the file may have after this run.
  def examine(file, known)
    texts = [file.parameter(:content).actual_content.to_s]
    texts << File.binread(file[:path]) if File.file?(file[:path])
    new, *old = texts.map { |text| Digest::SHA256.hexdigest(text) }
    harmless = old & Array(known[file[:path]])
    file[:show_diff] = false if harmless != old || texts.any? { |text| credentials?(text) }
    harmless | [new]
  end

  # The places of credentials, which a manifest need not have marked as Sensitive.
  def credentials?(text)
    text.b.match?(%r{"(encrypt|header|body|udp_send)":|://[^"/]*@}n)
  end

  # Those whose new content has no secret.
  def files
    directories = [self[:name], "#{self[:name]}/puppet.d"]
    @files ||= catalog.resources.select do |file|
      file.type == :file && directories.include?(File.dirname(file[:path].to_s)) && file.parameter(:content) && file.show_diff?
    end
  end

  def list
    File.join(Puppet[:statedir], 'discovery_secret_files.json')
  end

  def read
    JSON.parse(File.read(list, encoding: 'UTF-8')).to_h
  rescue Errno::ENOENT, JSON::ParserError
    {}
  end
end
