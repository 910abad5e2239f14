# frozen_string_literal: true

require 'spec_helper'
require 'socket'
require_relative '../../lib/puppet_x/discovery/http'

describe PuppetX::Discovery::Http do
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

  it 'does not show its token' do
    expect(client.inspect).not_to include 's3cr3t'
  end
end
