# frozen_string_literal: true

require 'puppet'
require_relative '../../puppet_x/discovery/isolated'

Puppet::Reports.register_report(:discovery_expected) do
  desc <<-TEXT
    Tells service discovery which services Puppet has declared on a node, so that contacts are
    notified if a service never registers. To enable this processor, add it to the reports in `puppet.conf` of the
    Puppet server, for instance `reports = store,discovery,discovery_expected`.

    It writes the ids to the key `discovery/expected/CERTNAME`, through the same agent as the report
    processor `discovery`. The user of the Puppet server must be allowed to write it.
  TEXT

  extend PuppetX::Discovery::Isolated.load("#{__dir__}/../..", 'http', 'client', 'report_client')::ReportClient

  def process
    # A run that had no catalog or was aborted has not reached all services, and one with --noop has declared none.
    return if !transaction_completed || noop

    ids = listed_ids || ids_of_files
    return Puppet.info("discovery: the report of #{host} does not list its services, so the stored list is kept") unless ids

    Puppet::Reports.report(:discovery_expected).store(host, ids.sort.map { |id| "#{id}\n" }.join)
  end

  # The class discovery adds these resources, which are skipped and therefore in every report.
  def listed_ids
    titles = statuses_of('Schedule').map(&:title)
    # The JRuby of Puppet Server 7 has no filter_map.
    titles.map { |title| title[/\Adiscovery: service (.+)/, 1] }.compact if titles.include?('discovery: services')
  end

  # For a catalog without those resources, unless the report omits unchanged ones. The file of a service is
  # named after its id, unless that is too long.
  def ids_of_files
    return if resource_statuses.size < metrics['resources']['total']

    statuses_of('File').select { |status| status.tags.include?('discovery_service') }.map do |status|
      status.title[%r{/service_([^/~]+)\.json\z}, 1]&.b&.gsub(/%\h\h/n) { |byte| byte[1, 2].hex.chr }
    end.compact
  end

  def statuses_of(type)
    resource_statuses.values.compact.select { |status| status.resource_type == type }
  end

  # Puppet calls this when a node is cleaned.
  def self.destroy(host)
    store(host, '')
  end

  def self.store(host, ids)
    path = "/v1/kv/discovery/expected/#{escape(host)}"
    answer = request(agent_address, *(ids.empty? ? ['DELETE', path] : ['PUT', path, ids]))
    raise "the agent #{answer.problem}" unless answer.status == 200
  rescue StandardError => e
    Puppet.warning("discovery: the declared services of #{host} were not stored: #{e.message}")
  end
end
