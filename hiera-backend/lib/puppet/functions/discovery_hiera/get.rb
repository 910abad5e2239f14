# frozen_string_literal: true

require 'net/http'
require 'timeout'

# @summary Sends a request to the agent, and repeats it while the agent restarts or has no leader.
#
# A waiting catalog occupies one of the few JRuby instances of a Puppet server. So the process remembers
# an outage that outlasted the timeout, and further catalogs do not wait for the same outage again.
#
# @api private
Puppet::Functions.create_function(:'discovery_hiera::get') do
  # @param request `address`, `port`, `path`, `headers`, and for HTTPS `tls`, the result of `discovery_hiera::tls`
  # @param timeout the waiting time of a whole catalog, in seconds
  # @param waited how much of it the catalog has used
  # @return [Hash] one of `answer`, which is undefined if the path does not exist, `denial` and `failure`;
  #   `status` if the agent has responded; `hidden` if permissions leave the answer empty, whatever exists
  dispatch :get do
    param 'Hash[String, Any]', :request
    param 'Numeric', :timeout
    param 'Numeric', :waited
  end

  def get(request, timeout, waited)
    id = [request['address'], request['port'], request['path'][/[?&]dc=([^&]*)/, 1], timeout]
    outage = outages.fetch(id, {})
    limit = outage[:slow] ? [timeout, slow_seconds].min : timeout
    seconds = [limit, timeout - waited].min
    result, attempts = repeat(request, now + seconds, outage[:failure])
    if result && !result['transient']
      remember(id, nil)
    elsif attempts.positive? && !outage[:slow]
      # A slow outage is not renewed, so that an agent that is only busy gets the whole timeout again.
      known = result && kind(result['failure']) == kind(outage[:failure])
      remember(id, failure: result&.fetch('failure'), slow: !known && seconds.fdiv(attempts) > slow_seconds)
    end
    result || { 'failure' => "did not answer within #{limit} s" }
  end

  # Returns the last result, nil if there was none in time, and the number of attempts.
  def repeat(request, deadline, known_failure)
    # Short, because a restart takes about a second and a refused connection costs almost nothing.
    pause = 0.1
    result = nil
    attempts = 0
    while (seconds = deadline - now).positive?
      attempts += 1
      result = attempt(request, seconds) || result
      break unless result && result['transient'] && kind(result['failure']) != kind(known_failure) && deadline - now > pause

      sleep(pause)
    end
    [result, attempts]
  end

  # The cause of a lost datacenter names the server that was tried last, and so changes during one outage.
  def kind(failure)
    failure&.sub(/(No path to datacenter).*/m, '\1')
  end

  # The time for a request to an agent that is known to stall.
  def slow_seconds
    1.0
  end

  # Puppet loads this file again for each environment, so its module stores the outages of the process.
  def outages
    (Puppet.instance_variable_get(:@discovery_hiera_outages) || {}).select { |_id, outage| now < outage[:until] }
  end

  # The hash is replaced and never changed, because catalogs may be compiled by several threads.
  def remember(id, outage)
    others = outages.reject { |other, _outage| other == id }
    # A minute: a server that compiles fewer catalogs has the time to wait.
    Puppet.instance_variable_set(:@discovery_hiera_outages, outage ? others.merge(id => outage.merge(until: now + 60)) : others)
  end

  # Returns nil after a timeout. The timeouts of Net::HTTP apply to single reads, so a server that sends
  # byte by byte would block the caller. On JRuby, Timeout.timeout may raise after its block has ended,
  # which fails the catalog. So the request has its own thread.
  def attempt(request, seconds)
    thread = Thread.new do
      Thread.current.report_on_exception = false
      outcome(request, seconds)
    end
    thread.value if thread.join(seconds)
  ensure
    thread&.kill
  end

  def outcome(request, seconds)
    answer, body = exchange(request, seconds)
    result(answer, body).merge('status' => answer.code, 'hidden' => answer['X-Discovery-Hidden-By-ACLs'] == 'true')
  rescue Timeout::Error
    nil
  rescue SystemCallError => e
    # The message of the class alone; Net::HTTP adds the address to that of the exception.
    { 'failure' => "did not answer (#{e.class.new.message})", 'transient' => true }
  rescue IOError, SocketError => e
    { 'failure' => "did not answer (#{e.message})", 'transient' => true }
  rescue Net::ProtocolError, Net::HTTPBadResponse, Net::HTTPHeaderSyntaxError => e
    { 'failure' => "did not answer (#{e.message})" }
  rescue Puppet::Error => e
    # Only this answer is too long.
    { 'failure' => e.message, 'status' => '200' }
  rescue OpenSSL::SSL::SSLError => e
    # A connection also breaks when the agent stops.
    { 'failure' => "failed the TLS handshake (#{e.message}; check port, tls_server_name, ca_file and cert_file)",
      'transient' => e.message.match?(/\beof\b|SYSCALL|reset|closed/i) }
  end

  # There is no proxy and no compression, which could expand without limit.
  def exchange(request, seconds)
    http = connection(request['address'].delete('[]'), request['port'], request['tls'])
    http.open_timeout = http.read_timeout = seconds + 1
    http.max_retries = 0
    get = Net::HTTP::Get.new(request['path'], request['headers'].merge('Accept-Encoding' => 'identity'))
    body = nil
    [http.start { http.request(get) { |answer| body = text(answer) } }, body]
  end

  # The server name is verified, and never resolved.
  def connection(address, port, tls)
    return Net::HTTP.new(address, port, nil) unless tls

    http = Net::HTTP.new(tls['server_name'] || address, port, nil)
    # Debian 12's Puppet server lacks ipaddr=. It connects to `address`, and verifies the name given to `new`.
    http.respond_to?(:ipaddr=) ? http.ipaddr = address : http.define_singleton_method(:address) { address }
    http.use_ssl = true
    http.verify_mode = OpenSSL::SSL::VERIFY_PEER
    http.cert_store, http.cert, http.key = tls.values_at('store', 'certificate', 'key')
    http.extra_chain_cert = tls['chain'] if tls['chain']&.any? && http.respond_to?(:extra_chain_cert=)
    http
  end

  def text(answer)
    # 4 MiB, eight times the longest value of the store, and enough for some thousand instances.
    longest = 4 * 1024 * 1024
    body = String.new
    answer.read_body do |part|
      body << part
      raise Puppet::Error, "sent more than #{longest} bytes" if body.bytesize > longest
    end
    # Net::HTTP accepts a body that is shorter than its Content-Length.
    raise EOFError, 'the response is incomplete' if answer.content_length && body.bytesize < answer.content_length

    body.force_encoding(Encoding::UTF_8)
  end

  def result(answer, body)
    return { 'denial' => "denied access (#{body.scrub[0, 400].strip})" } if answer.code == '403'
    return { 'denial' => 'denied access to a part of the answer' } if answer['X-Consul-Results-Filtered-By-ACLs'] == 'true'
    # Agents send this header with every answer about a key, also if the key does not exist. A 404 without
    # it comes from another program.
    return { 'answer' => nil } if answer.code == '404' && answer.key?('X-Consul-Index')
    return { 'failure' => 'sent text that is not valid UTF-8' } unless body.valid_encoding?
    return { 'answer' => body } if answer.code == '200'

    # An agent knows other datacenters only after it has reached its servers.
    transient = %w[429 500 503].include?(answer.code) || body.start_with?('No path to datacenter')
    { 'failure' => "answered with status #{answer.code} (#{body[0, 200].strip})", 'transient' => transient }
  end

  def now
    Process.clock_gettime(Process::CLOCK_MONOTONIC)
  end
end
