# frozen_string_literal: true

require 'spec_helper'

describe 'discovery::template' do
  path = '/etc/nginx/conf.d/web.conf'
  file = definition_file("template_web.conf-#{Digest::SHA256.hexdigest(path)[0, 8]}")
  let(:title) { path }

  with_params(format: 'hosts', service: 'db', include_absent: true) do
    it { expect(JSON.parse(content(file))['templates']).to match [include('include_absent' => true)] }
  end

  with_params(format: 'nginx_upstream', service: 'web-eu', min_instances: 0, healthy: false, reload: %w[nginx -s reload], interval: 5) do
    it 'declares the file' do
      template = { path: path, format: 'nginx_upstream', service: 'web-eu', min_instances: 0, healthy: false, owner: 'root',
                   group: 'root', mode: '0644', reload: %w[nginx -s reload], interval: '5s' }
      expect(content(file)).to eq json(templates: [template])
    end

    it 'creates it without instances, and leaves its content to the helper' do
      expect(subject).to contain_file(path).with_replace(false).with_content("upstream web_eu {\n  server 127.0.0.1:1 down;\n}\n")
    end
  end

  with_params(content: '{{limit}}', data: { limit: { key: 'a' } }, initial_content: '1') do
    it { is_expected.to contain_file(path).with_content('1').without_mode }
  end

  with_params(format: 'pgbouncer', service: 'db', options: sensitive('password=made-up')) do
    it { expect(JSON.parse(content(file))['templates']).to match [include('mode' => '0640')] }
  end

  with_params(format: 'haproxy_backend', service: 'web', directives: ['mode http']) do
    it { is_expected.to contain_file(path).with_content("backend web\n  mode http\n") }
  end

  with_params(format: 'haproxy_backend', services: true, tags: ['http'], datacenter: '*') do
    it { is_expected.to contain_file(path).with_content('') }
    it { expect(content(file)).to include('"services": true') }
  end

  with_params(ensure: 'absent') do
    it { is_expected.to contain_file(path).with_ensure('absent') }
    it { is_expected.to contain_file(file).with_ensure('absent') }
  end

  context 'with the default directory of the configuration' do
    let(:pre_condition) { 'include discovery' }
    let(:params) { { format: 'json', service: 'web' } }

    it { is_expected.to contain_file('/etc/systemd/system/discovery-templates.service.d/places.conf').with_ensure('absent') }
  end

  context 'with another directory of the configuration' do
    let(:pre_condition) { "class { 'discovery': config_dir => '/srv/discovery' }" }
    let(:params) { { format: 'json', service: 'web' } }

    it { expect(content('/etc/systemd/system/discovery-templates.service.d/places.conf')).to include("'/srv/discovery/puppet.d'") }
  end

  refuses({ service: 'web' } => "exactly one of 'format' and 'content'", { format: 'json' } => "exactly one of 'service', 'services'")
end
