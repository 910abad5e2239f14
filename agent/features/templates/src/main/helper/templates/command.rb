# frozen_string_literal: true

module Discovery
  # For temporary files. In memory, because the disk may be full.
  SCRATCH = ENV.fetch('DISCOVERY_SCRATCH_DIR', '/run')

  # The agent's contents, and the answers to it.
  RENDERED = ENV.fetch('DISCOVERY_RENDERED_DIR', '/run/discovery-rendered')
  STATE = ENV.fetch('DISCOVERY_TEMPLATE_STATE_DIR', '/var/lib/discovery-templates')

  # Why a file stays as it is, in words for the operator.
  class Problem < StandardError
    # Without the name of the C function, which Ruby adds to the message of a system call.
    def self.text(error)
      error.message.sub(/ @ \w+/, '')
    end
  end

  # A validate_cmd has refused the content.
  class Rejection < Problem; end

  # Runs a command of a declaration, without a shell.
  module Command
    TIMEOUT_SECONDS = 60
    MAX_OUTPUT_BYTES = 1000
    ENVIRONMENT = { 'LC_ALL' => 'C', 'PATH' => '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin' }.freeze

    # For the journal: the output may quote the file, and so the value of a key.
    def self.without_output(problem)
      problem&.sub(/( with status \d+):.*/m, '\1')
    end

    # Returns nil, or the status and the end of the output of a command that has failed.
    def self.failure(what, words, **options)
      # No pipe: a daemon that the command starts would keep it open.
      File.open(SCRATCH, File::RDWR | File::TMPFILE, 0o600) do |output|
        pid = spawn('timeout', '--kill-after=5', TIMEOUT_SECONDS.to_s, *words, in: File::NULL, out: output, err: output, **options)
        status = Process.wait2(pid).last
        next if status.success?

        output.seek([output.size - MAX_OUTPUT_BYTES, 0].max)
        text = String.new(output.read(MAX_OUTPUT_BYTES).to_s, encoding: 'UTF-8').scrub.strip
        "#{what} has failed with status #{status.exitstatus || (128 + status.termsig)}: #{text}"
      end
    rescue ArgumentError, SystemCallError => e
      "#{what} cannot be started: #{Problem.text(e)}"
    end
  end
end
