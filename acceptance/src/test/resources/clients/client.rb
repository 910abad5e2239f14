# Uses a token with Net::HTTP and the header Authorization; Debian has no Consul library for Ruby.
# AclTutorialTest compares the output.
require 'json'
require 'net/http'

def request(method, path, body = nil, token: ENV.fetch('CONSUL_HTTP_TOKEN'))
  Net::HTTP.start(*ENV.fetch('CONSUL_HTTP_ADDR').split(':'), nil) do |http|
    http.send_request(method, "/v1/#{path}", body, 'Authorization' => "Bearer #{token}")
  end
end

def denied(response, words = 'Permission denied')
  response.code == '403' && response.body.start_with?(words)
end

request('PUT', 'kv/apps/ruby/port', '80').value
JSON.parse(request('GET', 'kv/apps/?recurse').body).each do |pair|
  puts "#{pair['Key']} = #{pair['Value'].unpack1('m')}"
end
puts "other key denied: #{denied(request('PUT', 'kv/apps/secret', ''))}"

request('PUT', 'agent/service/register', { Name: 'ruby' }.to_json).value
index = 0
instances = []
while instances.empty?
  response = request('GET', "health/service/ruby?index=#{index}")
  index = response['X-Consul-Index']
  instances = JSON.parse(response.body)
end
puts "instance on #{instances[0]['Node']['Node']}"
puts "other service denied: #{denied(request('PUT', 'agent/service/register', { Name: 'other' }.to_json))}"

puts "unknown token: #{denied(request('GET', 'kv/apps/ruby/port', token: 'unknown'), 'ACL not found')}"
