# frozen_string_literal: true

require 'spec_helper'
require 'socket'
require_relative '../../lib/puppet_x/discovery/http'
require_relative '../../lib/puppet_x/discovery/client'

describe PuppetX::Discovery::Client do
  let(:server) { TCPServer.new('127.0.0.1', 0) }
  let(:client) { described_class.new('127.0.0.1', server.addr[1], token: 's3cr3t') }

  after { server.close }

  # Returns the result of the block, and the head of the request that it has sent.
  def answering(response)
    thread = Thread.new do
      socket = server.accept
      socket.gets("\r\n\r\n").tap { socket.write(response) }
    ensure
      socket&.close
    end
    [yield, thread.value]
  end

  it 'asks for no compression, and takes its token to no other address' do
    answer, head = answering("HTTP/1.1 307 Moved\r\nLocation: /other\r\n\r\n") { client.request('GET', '/', 30) }
    expect(head).to include("Accept-Encoding: identity\r\n", "X-Consul-Token: s3cr3t\r\n")
    expect(answer).to have_attributes(status: 307, transient?: false)
  end

  { 'refuses' => 0, 'is silent' => 3 }.each do |fault, queued|
    it "reaches the second address of a name whose first one #{fault}", unless: RUBY_ENGINE == 'jruby' do
      port = server.addr[1]
      first = Addrinfo.tcp('127.0.0.2', port)
      # Linux does not answer for a listener whose queue is full.
      sockets = [queued.zero? ? first.bind : first.listen(1)]
      queued.times { sockets << Socket.new(:INET, :STREAM).tap { |waiting| waiting.connect_nonblock(first, exception: false) } }
      allow(Addrinfo).to receive(:getaddrinfo).and_call_original
      allow(Addrinfo).to receive(:getaddrinfo).with('agent.test', any_args).and_return([first, Addrinfo.tcp('127.0.0.1', port)])
      answer, head = answering("HTTP/1.1 204 No Content\r\n\r\n") { described_class.new('agent.test', port).request('GET', '/', 6) }
      expect([answer.status, head]).to match [204, include("Host: agent.test:#{port}")]
    ensure
      sockets&.each(&:close)
    end
  end

  it 'does not show its token' do
    expect(client.inspect).not_to include 's3cr3t'
  end
end
