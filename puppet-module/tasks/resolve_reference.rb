#!/usr/bin/env ruby
# frozen_string_literal: true

# The reference plugin of Bolt: the hosts of a service, as targets of an inventory.

require 'json'
require 'open3'

def stop(message)
  puts JSON.generate('_error' => { 'kind' => 'discovery/inventory', 'msg' => message, 'details' => {} })
  exit 1
end

def instances(params)
  options = { 'service' => params['service'], 'tag' => params['tags'], 'filter' => params['filter'],
              'datacenter' => params['datacenter'], 'http-addr' => params['http_addr'] }
  words = options.flat_map { |name, values| Array(values).map { |value| "-#{name}=#{value}" } }
  out, err, status = Open3.capture3('discovery', 'inventory', '-instances', *words)
  stop(err.force_encoding('UTF-8').scrub.strip) unless status.success?
  warn err unless err.empty?
  JSON.parse(out.force_encoding('UTF-8'))
rescue Errno::ENOENT
  stop('the command "discovery" is not on the PATH; install its package on this machine')
end

# Bolt runs commands for the target localhost on its own machine, whatever the URI, and refuses an inventory in which a
# target has the name of the group all. The other names lead to Bolt's machine only if it connects to them.
def reserved?(node, by_name)
  %w[localhost all].include?(node) || (by_name && node.match?(/\A(localhost(\..*)?|.*\.localhost\.?|127\.[\d.]+|::1)\z/i))
end

# Without metadata: Bolt would follow a key _plugin in it.
def target(node, own, by_name)
  address = own.first['NodeAddress']
  address = "[#{address}]" if address.include?(':')
  listed = own.map { |each| { 'id' => each['ID'], 'address' => each['Address'], 'port' => each['Port'], 'tags' => each['Tags'] } }
  { 'name' => node, 'uri' => by_name ? node : address, 'vars' => { 'discovery_instances' => listed } }
end

params = JSON.parse($stdin.read.force_encoding('UTF-8'))
selected = instances(params).select { |each| each['Healthy'] || params['healthy'] == false }
by_name = params['connect_to'] == 'name'
left_out, nodes = selected.group_by { |each| each['Node'] }.partition { |node, _own| reserved?(node, by_name) }
left_out.each { |node, _own| warn "#{node} is left out because that name has a special meaning in Bolt; rename the node" }
targets = nodes.map { |node, own| target(node, own, by_name) }
puts JSON.generate('value' => targets)
