# frozen_string_literal: true

# Changes the catalog of this machine's agent.
#   burst                 500 changes of the key burst in ten seconds
#   fill TAG...           for each tag, 500 services of ten instances, and a local service of that name with a check
#   latency SERVICE=FILE  for each pair, prints the time from a result of the service's check until the file shows it

require 'json'
require 'net/http'

def now
  Process.clock_gettime(Process::CLOCK_MONOTONIC)
end

def latency(http, service, file, passing)
  # consul-template pauses after an answer.
  sleep(0.5)
  start = now
  http.put("/v1/agent/check/#{passing ? 'pass' : 'fail'}/service:#{service}", '').value
  seen = nil
  # To read a large file each time would take the cores from both programs.
  sleep(0.0005) until seen != (seen = File.stat(file).then { |stat| [stat.ino, stat.mtime] }) && File.read(file).include?('up') == passing
  ((now - start) * 1000).round(1)
end

def fill(http, tag)
  100.times do |host|
    node = "#{tag}-#{host}"
    services = Array.new(50) { |count| { Service: "#{tag}-#{((host % 10) * 50) + count}", Port: 8000 + count, Tags: [tag] } }
    http.put('/v1/catalog/register', JSON.generate(Node: node, Address: "192.0.2.#{host + 1}")).value
    http.put('/v1/txn', JSON.generate(services.map { |service| { Service: { Verb: 'set', Node: node, Service: service } } })).value
  end
  http.put('/v1/agent/service/register', JSON.generate(Name: tag, Port: 80, Tags: [tag], Meta: { state: 'up' }, Check: { TTL: '1h' })).value
end

Net::HTTP.start('127.0.0.1', 8500) do |http|
  case ARGV.shift
  when 'fill'
    ARGV.each { |tag| fill(http, tag) }
  when 'burst'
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
