# frozen_string_literal: true

# A local mail server that accepts every message, and prints it.
require 'socket'

$stdout.sync = true
Socket.tcp_server_loop('127.0.0.1', 25) do |client|
  client.write("220 localhost\r\n")
  client.each_line do |line|
    if line.start_with?('DATA')
      client.write("354 continue\r\n")
      puts client.gets("\r\n.\r\n")
    end
    client.write(line.start_with?('QUIT') ? "221 closing\r\n" : "250 accepted\r\n")
  end
  client.close
end
