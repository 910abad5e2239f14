# frozen_string_literal: true

require 'spec_helper'

describe 'discovery' do
  describe 'the Hiera data of puppet-consul' do
    let(:hiera_config) { File.expand_path('../fixtures/hiera/consul.yaml', __dir__) }

    with_params({}, example: 'enabled') do
      it 'applies the configuration unchanged' do
        expect(content(config_file)).to eq json(auto_reload_config: true, data_dir: '/var/lib/discovery', datacenter: 'home',
                                                log_level: 'INFO', ports: { dns: 8600, grpc_tls: 8503, http: 8500 },
                                                retry_join: ['a.example.lan'])
      end

      it 'applies the services unchanged' do
        checks = [{ deregister_critical_service_after: '90m', ttl: '1m' },
                  { http: 'https://localhost/', id: 'up', interval: '5s', tls_skip_verify: true }]
        expect(content(definition_file('service_web'))).to eq json(
          service: { announce: 'after_run', checks: checks, enable_tag_override: true, id: 'web', meta: { SLA: '1' },
                     name: 'web', port: 80 }
        )
        expect(content(definition_file('service_bare'))).to include('"name": "bare"')
      end

      it 'applies the checks and watches unchanged' do
        expect(content(definition_file('check_disk')))
          .to eq json(check: { args: ['/bin/sh', '-c', 'check_disk -w 10%'], id: 'disk', interval: '30s', name: 'disk' })
        expect(content(definition_file('watch_deploy')))
          .to eq json(watches: [{ handler: '/usr/local/bin/deploy', key: 'app/version', type: 'key' }])
      end
    end

    with_params({}, example: 'overridden') do
      it 'prefers the parameters of discovery' do
        expect(JSON.parse(content(config_file))['ports']).to eq('dns' => 8600, 'grpc_tls' => 8503, 'http' => 18_500)
        expect(JSON.parse(content(definition_file('service_web')))['service']).to include('name' => 'web', 'port' => 8080)
      end
    end

    with_params({}, example: 'sensitive') { it { is_expected.to hide_file(config_file) } }
    with_params({}, example: 'none') { it('is not read by default') { expect(content(config_file)).not_to include('home') } }
  end
end
