# frozen_string_literal: true

# Changes the catalog of this machine's agent.
#   burst                 500 changes of the key burst in ten seconds
#   latency SERVICE=FILE  for each pair, prints the time from a result of the service's check until the file shows it

require 'net/http'

def now
  Process.clock_gettime(Process::CLOCK_MONOTONIC)
end

def latency(http, service, file, passing)
  # consul-template pauses after an answer.
  sleep(0.5)
  start = now
  http.put("/v1/agent/check/#{passing ? 'pass' : 'fail'}/service:#{service}", '').value
  sleep(0.0005) until File.read(file).include?('up') == passing
  ((now - start) * 1000).round(1)
end

Net::HTTP.start('127.0.0.1', 8500) do |http|
  if ARGV.shift == 'burst'
    start = now
    1.upto(500) do |count|
      http.put('/v1/kv/burst', count.to_s).value
      sleep([start + (count * 0.02) - now, 0].max)
    end
  else
    pairs = ARGV.map { |pair| pair.split('=', 2) }
    times = Array.new(41) { |count| pairs.map { |service, file| latency(http, service, file, count.even?) } }
    pairs.zip(times.transpose.map(&:sort)) do |(service, _), all|
      puts "#{service}: median #{all[20]} ms, quartiles #{all[10]} and #{all[30]} ms"
    end
  end
end
