# frozen_string_literal: true

# Changes the catalog of this machine's agent.
#   burst    500 changes of the key burst in ten seconds
#   latency  prints the median time from a check's result until /srv/fast shows it

require 'net/http'

def now
  Process.clock_gettime(Process::CLOCK_MONOTONIC)
end

Net::HTTP.start('127.0.0.1', 8500) do |http|
  if ARGV.first == 'burst'
    start = now
    1.upto(500) do |count|
      http.put('/v1/kv/burst', count.to_s).value
      sleep([start + (count * 0.02) - now, 0].max)
    end
  else
    times = Array.new(41) do |count|
      # The helper of the previous change has ended, as it has in most changes.
      sleep(0.3)
      start = now
      http.put("/v1/agent/check/#{count.even? ? 'pass' : 'fail'}/service:fast", '').value
      sleep(0.002) until File.empty?('/srv/fast') == count.odd?
      now - start
    end
    puts "from a check's result to the file: #{(times.sort[20] * 1000).round} ms (median)"
  end
end
