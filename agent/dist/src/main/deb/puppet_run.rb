# frozen_string_literal: true

# The part of puppet-state that reads Puppet's YAML.

require 'json'
require 'psych'

module Discovery
  # Yields each scalar of a YAML text with its path of keys and indexes, up to the first error. Builds no tree.
  class Scalars < Psych::Handler
    # Far more than a report has. The parser's time grows with the square of the depth.
    MAX_DEPTH = 100

    def self.each(text, &block)
      catch(:too_deep) { Psych::Parser.new(new(block)).parse(text) }
    rescue Psych::SyntaxError
      nil
    end

    def initialize(block)
      super()
      @block = block
      # The last element is nil where a mapping expects its next key.
      @path = []
    end

    def scalar(value, _anchor, tag, _plain, _quoted, _style)
      # Ruby writes a text with this tag if it has bytes above 127 and no encoding.
      value = value.unpack1('m').force_encoding('UTF-8').scrub if tag == '!binary'
      @block.call(@path, value) if @path.last
      advance(value)
    end

    def start_mapping(*)
      throw :too_deep if @path.push(nil).size > MAX_DEPTH
    end

    def start_sequence(*)
      throw :too_deep if @path.push(0).size > MAX_DEPTH
    end

    def end_mapping
      @path.pop
      advance('')
    end
    alias end_sequence end_mapping

    def alias(_anchor)
      advance('')
    end

    private

    def advance(value)
      return if @path.empty?

      @path[-1] = case @path.last
                  when nil then value
                  when Integer then @path.last + 1
                  end
    end
  end

  # One run of Puppet, according to its summary and its report.
  class Run
    SECTIONS = %w[version application discovery resources time changes events].freeze
    # The summary shows no failure if the run applied the cached catalog, was aborted or could not generate resources.
    OUTCOME = { 'status' => %w[failed changed unchanged], 'transaction_completed' => %w[true false], 'noop' => %w[true],
                'cached_catalog_status' => %w[not_used explicitly_requested on_failure] }.freeze
    # Most resources that are listed as changed; the same again as failed, and as held.
    MAX_RESOURCES = 100
    # Characters of a name, and of a value: a configuration version may have the whole message of a commit.
    MAX_NAME = 250
    MAX_VALUE = 4096

    def initialize(summary, report)
      @sections = Hash.new { |all, name| all[name] = {} }
      @resources = { '' => [], "\tfailed" => [], "\theld" => [] }
      @status = {}
      Scalars.each(summary) do |(section, key, deeper), value|
        @sections[section][key] ||= value if SECTIONS.include?(section) && key.to_s.match?(/\A[a-z_]\w{0,99}\z/i) && !deeper
      end
      report.each { |text| Scalars.each(text) { |path, value| read_report(path, value) } }
      end_status
    end

    def time?
      @sections['time']['last_run']&.match?(/\A\d+\z/)
    end

    # 2 for a run of "puppet agent", 1 for "puppet apply" with the class discovery, else 0.
    def rank
      return 2 if @sections['application']['run_mode'] == 'agent'

      @has_class || @sections['time'].key?('discovery_guard') ? 1 : 0
    end

    # Whether the run has applied something else than the machine's catalog. An aborted one does not tell its classes.
    def other_manifest?(usual_rank)
      rank < usual_rank && (usual_rank == 2 || @sections['report']['transaction_completed'] != 'false')
    end

    # Whether tags that are not in puppet.conf have left out a part of the catalog.
    def tagged?(usual_tags)
      @sections['discovery'].key?('partial') || (@skips_builtin && !usual_tags)
    end

    def noop?
      @sections['report'].key?('noop')
    end

    # Whether only a real run can tell that the machine has recovered.
    def unfinished?
      outcome = @sections['report'].values_at('status', 'cached_catalog_status')
      !noop? && (outcome.include?('failed') || outcome.include?('on_failure') || @sections['discovery'].key?('held'))
    end

    def summary
      lines = [*SECTIONS, 'report'].reject { |name| @sections[name].empty? }.flat_map do |name|
        ["#{name}:", *@sections[name].map { |key, value| "  #{key}: #{quoted(value)}".rstrip }]
      end
      "---\n#{lines.join("\n")}\n"
    end

    # Each line has a resource, the classes that contain it, and whether it failed or was held, separated by tabs.
    def resources
      text = @resources.values.join
      text unless text.empty?
    end

    private

    def quoted(value)
      return value if value.match?(/\A(\w[\w.+-]{0,#{MAX_NAME}})?\z/o)

      JSON.generate(value[0, MAX_VALUE].gsub(/[[:cntrl:]]/, ' '), ascii_only: true)
    end

    def read_report(path, value)
      case path.first
      when 'resource_statuses' then read_status(path, value)
      when 'logs' then read_log(path[2], value)
      else @sections['report'][path.first] ||= value if path.size == 1 && OUTCOME[path.first]&.include?(value)
      end
    end

    # Messages may contain secrets, so none is copied.
    def read_log(key, value)
      @level = value.delete_prefix(':') if key == 'level'
      return unless key == 'message'

      postrun = @level == 'err' && value.start_with?('Could not run command from postrun_command')
      @sections['report']['postrun_command'] = 'failed' if postrun
    end

    def read_status(path, value)
      end_status unless path[1].equal?(@status[:key])
      @status[:key] = path[1]
      case path[2]
      when 'containment_path' then (@status[:path] ||= []) << value
      when 'events' then @status[:held] ||= path[4] == 'status' && value == 'noop'
      when 'resource', 'resource_type', 'changed', 'failed', 'failed_to_restart', 'skipped' then @status[path[2]] = value
      end
    end

    def end_status
      @has_class ||= @status['resource_type'] == 'Discovery_guard'
      # Puppet's own filebucket is in no class and depends on nothing, so only --tags or a stop of Puppet skips it.
      @skips_builtin ||= @status['skipped'] == 'true' && @status[:path] == ['Filebucket[puppet]']
      list('') if @status['changed'] == 'true'
      list("\tfailed") if @status.values_at('failed', 'failed_to_restart').include?('true')
      list("\theld") if @status[:held]
      @status = {}
    end

    # Titles of other types, such as Exec, may contain secrets.
    def list(mark)
      name = @status['resource'].to_s[/\A(File|Package|Service)\[[ -~]*\]\z/] || @status['resource_type'].to_s[/\A[\w:]+\z/]&.+('[...]')
      return if name.nil? || @resources[mark].size >= MAX_RESOURCES

      classes = @status.fetch(:path, []).grep(/\A[\w:]+\z/).join(' ')
      @resources[mark] |= ["#{name[0, MAX_NAME]}\t#{classes[0, MAX_NAME]}#{mark}\n"]
    end
  end
end
