# frozen_string_literal: true

# Is loaded into the helper, and tells the spec when it waits: for the agent, or for time to pass. The spec decides when
# that time is over.

require 'socket'

SPEC = UNIXSocket.for_fd(4).tap { |socket| socket.close_on_exec = true }

UNIXServer.prepend(Module.new do
  def accept
    SPEC.puts('accept')
    super
  end
end)

def sleep(_seconds)
  SPEC.puts('sleep')
  SPEC.gets
end
