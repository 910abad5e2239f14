# frozen_string_literal: true

# The members and the clients of a balancer on this machine.
#   serve PORT...   answers each request with its port
#   ask PORT        prints the status or the error of twenty requests a second

require 'net/http'

def answer(client, port)
  nil until client.gets.to_s.strip.empty?
  client.write("HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: #{port.size}\r\n\r\n#{port}")
ensure
  client.close
end

def status(port)
  Net::HTTP.start('127.0.0.1', port, max_retries: 0) { |http| http.get('/').code }
rescue StandardError => e
  e.message
end

$stdout.sync = true
if ARGV.shift == 'serve'
  ARGV.map { |port| Thread.new { Socket.tcp_server_loop(port) { |client| Thread.new { answer(client, port) } } } }.each(&:join)
else
  loop do
    puts status(Integer(ARGV.first))
    sleep 0.05
  end
end
