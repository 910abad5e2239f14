# frozen_string_literal: true

require 'fileutils'
require 'json'
require 'tmpdir'
require_relative 'command'
require_relative 'target'

module Discovery
  # How to write one file. The source is the file with its declaration.
  Plan = Struct.new(:id, :source, :path, :owner, :group, :mode, :validate, :reload) do
    # Raises TypeError unless the values are those of a plan.
    def self.of(values)
      raise TypeError unless values.is_a?(Array) && values.map(&:class) == ([String] * 6) + ([Array] * 2)

      new(*values)
    end

    # The Puppet type discovery_template_successors creates this file beside the directory puppet.d.
    def successor_marker
      "#{File.dirname(source).sub(%r{/puppet\.d\z}, '')}/.#{File.basename(source)}.succeeded"
    end

    def validates_in_place?
      !validate.empty? && !validate.include?('%')
    end

    def succeeded?
      File.exist?(successor_marker)
    end
  end

  # The declared templates, their due reloads and what was written for them; all outlast this process.
  # `discovery template plan` reads the declarations, and runs only after they have changed.
  class Plans
    COMMAND = ENV.fetch('DISCOVERY_COMMAND', '/usr/bin/discovery')
    DEFAULTS = ENV.fetch('DISCOVERY_DEFAULTS', '/etc/default/discovery')
    KEYS = %w[ID Source Path Owner Group Mode Validate Reload].freeze
    # How long a declaration must be missing. Some editors rename a file before they write the new one.
    SETTLE_SECONDS = 1

    attr_reader :all

    def initialize(directory, configuration)
      @directory = FileUtils.mkdir_p(directory).first
      File.chmod(0o700, directory)
      # A unit has no locale, so its arguments have no encoding.
      @configuration = configuration.map { |place| place.dup.force_encoding('UTF-8') }
      @format = config_format
      @declares = {}
      @all, @version = load
    end

    # Reads changed declarations, and yields each template that is no longer declared.
    def update(&block)
      files = declarations
      version = [version_of(COMMAND), *@format, *files]
      return if version == @version

      plans, refused = convert(files.map(&:first))
      return unless plans

      missing = @all.reject { |old| plans.any? { |plan| plan.id == old.id } }
      removed = withdrawn(missing, refused, files)
      return update(&block) unless removed

      removed.each(&block).each { |plan| FileUtils.rm_f([marker(plan), record(plan), lock_file(plan), plan.successor_marker]) }
      @all = plans + (missing - removed)
      # A refused file is read again next time, because the remedy may concern its directory.
      @version = refused.empty? && missing == removed ? version : nil
      store
    end

    # The plan of a file with one declaration, or nil if it is refused.
    def plan_of(file)
      convert([file])&.dig(0, 0)
    end

    # Keeps the other of apply-templates and install-template away from a template, until the result is closed. Returns nil
    # if that one has the lock.
    def lock(plan, wait: false)
      file = File.new(lock_file(plan), File::RDONLY | File::CREAT)
      mode = wait ? File::LOCK_EX : File::LOCK_EX | File::LOCK_NB
      file.flock(mode) ? file : file.close
    rescue Errno::ENOSPC, Errno::EROFS
      # The file itself may be on a disk that works.
      File.new(File::NULL)
    end

    # The SHA-256 of the content that the file has last got from here, or nil.
    def written(plan)
      File.read(record(plan)) if File.file?(record(plan))
    end

    def note_written(plan, digest)
      File.write(record(plan), digest) unless written(plan) == digest
    rescue SystemCallError => e
      warn "#{plan.path} will stay when its template is removed: #{e.message}"
    end

    # Keeps a copy of a file before a template replaces it for the first time. The copy outlasts the template.
    def keep_original(plan)
      content = Target.read(plan.path).to_s unless written(plan)
      return if content.to_s.empty?

      directory = FileUtils.mkdir_p("#{File.dirname(@directory)}/replaced", mode: 0o700).first
      File.binwrite("#{directory}/#{File.basename(plan.path)[0, 50]}.#{Digest::SHA256.hexdigest(content)[0, 8]}", content, perm: 0o600)
    end

    def note_reload(plan)
      File.write(marker(plan), '') unless plan.reload.empty?
    end

    def reload_due?(plan)
      File.exist?(marker(plan))
    end

    def forget_reload(plan)
      FileUtils.rm_f(marker(plan))
    end

    private

    # The agent's option -config-format, or nil. The rest of that file is not for the commands of templates.
    def config_format
      options = File.binread(DEFAULTS).gsub("\\\n", '').scan(/^\s*DISCOVERY_OPTS=(.*)/).flatten.last
      options.to_s.delete(%q('")).scan(/(?<!\S)--?config-format(?:=|\s+)(json|yaml|hcl)\b/).flatten.last
    rescue Errno::ENOENT
      nil
    end

    def lock_file(plan)
      "#{@directory}/#{plan.id}.lock"
    end

    def marker(plan)
      "#{@directory}/#{plan.id}.reload"
    end

    def record(plan)
      "#{@directory}/#{plan.id}.written"
    end

    # Those of the missing templates whose removal is certain, or nil if the declarations have changed again.
    def withdrawn(missing, refused, files)
      certain = missing.reject do |plan|
        # The declaration may also have moved into a refused file.
        refused.include?(plan.source) || unreachable?(plan.source) || refused.any? { |file| text_of(file).include?(plan.path.b) }
      end
      return certain if certain.empty?

      sleep SETTLE_SECONDS
      certain if declarations == files
    end

    # Whether something else than a file has that name, such as a broken link, or its directory is missing.
    def unreachable?(source)
      !File.file?(source) && (File.exist?(source) || File.symlink?(source) || !File.directory?(File.dirname(source)))
    end

    def version_of(path)
      stat = File.stat(path)
      [path, stat.ino, stat.ctime.to_f] if stat.file?
    rescue SystemCallError
      nil
    end

    def text_of(path)
      File.binread(path)
    rescue SystemCallError
      ''.b
    end

    # The versions of the files that mention templates or have declared one. Whether such a file is empty, cut off or
    # meant to have none is for the command to say.
    def declarations
      paths = @configuration.flat_map { |place| File.directory?(place) ? files_in(place) : place }
      versions = paths.map { |path| version_of(path) }.compact
      @declares = versions.map { |version| [version, @declares.fetch(version) { text_of(version.first).match?(/templates/i) }] }.to_h
      sources = @all.map(&:source)
      versions.select { |version| @declares[version] || sources.include?(version.first) }
    end

    def files_in(directory)
      names = Dir.children(directory, encoding: 'UTF-8').select(&:valid_encoding?)
      names.grep(@format ? /\A[^.].*(?<!~)\z/ : /\A[^.].*\.(json|hcl|ya?ml)\z/i).sort.map { |name| "#{directory}/#{name}" }
    end

    # Returns the plans and the refused files, or nil if the command has failed.
    def convert(files)
      return [[], []] if files.empty?

      # In memory, so that a full disk is met where it can be reported.
      Dir.mktmpdir('discovery-templates', SCRATCH) do |work|
        next unless system(COMMAND, 'template', 'plan', "-config-format=#{@format}", "#{work}/plans", *files, in: File::NULL)

        parse(File.read("#{work}/plans", encoding: 'UTF-8'))
      end
    end

    def parse(text)
      plans, refused = expect(Hash, JSON.parse(text)).values_at('Plans', 'Refused').map { |list| expect(Array, list) }
      [plans.map { |plan| Plan.of(expect(Hash, plan).values_at(*KEYS)) }, refused]
    rescue JSON::ParserError, TypeError
      # The parser's message may quote a command, and so a secret.
      warn "#{COMMAND} template plan has written no valid plans; the last ones stay in effect"
      nil
    end

    def expect(type, value)
      value.is_a?(type) ? value : raise(TypeError)
    end

    # Returns the stored plans and the version of their declarations.
    def load
      stored = expect(Hash, JSON.parse(File.read("#{@directory}/plans.json", encoding: 'UTF-8')))
      [expect(Array, stored['plans']).map { |values| Plan.of(values) }, stored['version']]
    rescue Errno::ENOENT
      [[], nil]
    rescue JSON::ParserError, TypeError
      warn "#{@directory}/plans.json is damaged; the declarations are read again"
      [[], nil]
    end

    def store
      File.open("#{@directory}/new", 'wb') do |file|
        file.write(JSON.generate('version' => @version, 'plans' => @all.map(&:to_a)))
        file.fsync
      end
      File.rename("#{@directory}/new", "#{@directory}/plans.json")
    rescue SystemCallError => e
      warn "the plans cannot be stored: #{e.message}"
    end
  end
end
