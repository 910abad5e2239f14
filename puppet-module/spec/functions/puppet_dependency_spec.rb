# frozen_string_literal: true

require 'spec_helper'

describe 'discovery::puppet_dependency' do
  srv = { 'use_srv_records' => 'true' }
  [
    [['P.service.home.Consul.', 'p.node.discovery'], {}, {}, true],
    [['p.service.sd.lan'], {}, { 'domain' => 'SD.lan.' }, true],
    [['p.service.consul'], srv.merge('srv_domain' => 'query.discovery'), {}, true],
    [['p.service.consul'], srv.merge('srv_domain' => 'example.lan'), {}, false],
    [['p.service.consul'], srv, {}, false],
    [['p.service.consul', 'p.lan'], {}, {}, false],
    [['p.service.consul.'], {}, { 'alt_domain' => '' }, false],
    [['p.sd-lan'], {}, { 'domain' => 'sd.lan' }, false],
    [['p.notconsul'], {}, {}, false],
    [['discovery'], {}, {}, false],
    [[], {}, {}, false]
  ].each do |servers, settings, config, dependent|
    fact = { 'servers' => servers, 'settings' => settings }
    it { is_expected.to run.with_params(fact, config).and_return(dependent ? /only through discovery/ : nil) }
  end
end
