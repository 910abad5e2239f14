# frozen_string_literal: true

require 'spec_helper'

describe 'discovery' do
  digest = '9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08'
  cached = '/var/cache/discovery/discovery.deb'
  from_file = ->(source, more = {}) { { install_method: 'file', package_checksum: digest, package_source: source, **more } }
  restart = "'/usr/bin/discovery' restart -safe -wait=1m -unit='discovery'"
  service = ['Service[discovery]']

  describe 'the package' do
    [{}, from_file['/srv/discovery_0.1.0_amd64.deb']].each do |params|
      with_params(params) do
        it 'is installed before the configuration and the service' do
          is_expected.to contain_class('discovery::install').with(before: ['Class[Discovery::Config]'])
          is_expected.to contain_class('discovery::config').with(before: ['Class[Discovery::Daemon]'])
          is_expected.to contain_service('discovery')
            .only_with(ensure: 'running', enable: true, restart: "#{restart} -http-addr='127.0.0.1:8500'")
        end
      end
    end

    with_params({}) { it { is_expected.to contain_package('discovery').with_ensure('installed') } }
    with_params(package_name: 'discovery-agent') { it { expect(titles('Package')).to eq ['discovery-agent'] } }

    ['latest', '1:0.2.0~rc1-1'].each do |version|
      with_params(package_ensure: version) { it { is_expected.to contain_package('discovery').with_ensure(version) } }
    end

    with_params(from_file['puppet:///modules/site/discovery_0.2.0~rc1_amd64.deb']) do
      it 'is stored under one name and installed by apt' do
        is_expected.to contain_file(cached).with(source: params[:package_source], checksum: 'sha256', checksum_value: digest,
                                                 backup: false, before: ['Package[discovery]'])
        is_expected.to contain_package('discovery').with(ensure: '0.2.0~rc1', provider: 'apt', source: cached)
      end
    end

    {
      '/srv/discovery_0.1.0_amd64.deb' => '0.1.0',
      'https://example.lan/a_b/discovery_0.1.0%7Esnapshot_arm64.deb?x=1' => '0.1.0~snapshot',
      'http://example.lan/discovery_1.0%2Bb1-2_all.deb' => '1.0+b1-2'
    }.each do |source, version|
      with_params(from_file[source]) { it { is_expected.to contain_package('discovery').with_ensure(version) } }

      ['1:9', 'installed'].each do |wanted|
        with_params(from_file[source, { package_ensure: wanted }]) do
          it { is_expected.to contain_package('discovery').with_ensure(wanted) }
        end
      end
    end

    {
      '/srv/agent.deb' => 'the file name agent.deb has no version: keep the package',
      '/srv/discovery_1_2_amd64.deb' => 'has no version'
    }.each do |source, part|
      refuses(from_file[source] => part,
              from_file[source, { package_ensure: 'latest' }] => 'a package file has only one version: remove package_ensure')
    end

    refuses(
      { install_method: 'file' } => 'but package_source is missing: set it to the URL or path',
      { install_method: 'file', package_source: '/a.deb' } =>
        'but package_checksum is missing: set it to the SHA-256 digest of the package',
      { install_method: 'file', package_checksum: 'a' } => "parameter 'package_checksum' expects",
      { package_ensure: 'absent' } => "parameter 'package_ensure' expects",
      { install_method: 'none', extra_groups: ['adm'] } => 'declare the user yourself',
      { install_method: 'tarball' } => "parameter 'install_method' expects",
      { command: 'discovery' } => "parameter 'command' expects",
      { announce: 'later' } => "parameter 'announce' expects",
      { hardened: true, data_dir: '/srv/100%' } => 'data_dir is /srv/100%, which cannot be quoted in a systemd unit: use a path'
    )
  end

  describe 'owners and modes' do
    owned = { ensure: 'directory', owner: 'discovery', group: 'discovery', mode: '0750' }
    server = { server: true, bootstrap_expect: 1 }
    snapshots = '/opt/discovery-snapshots'

    with_params(services: { x: {} }) do
      { '/etc/discovery' => '0750', '/etc/discovery/conf.d' => '0750', '/etc/discovery/puppet.d' => '0750',
        config_file => '0640', definition_file('service_x') => '0640' }.each do |path, mode|
        it { is_expected.to contain_file(path).with(mode: mode, owner: 'root', group: 'discovery') }
      end
    end

    with_params({}) { it { is_expected.not_to contain_file('/var/lib/discovery') } }
    with_params(data_dir: '/opt/discovery', manage_data_dir: false) { it { is_expected.not_to contain_file('/opt/discovery') } }

    with_params(data_dir: '/opt/discovery') do
      it { is_expected.to contain_file('/opt/discovery').only_with(owned) }
      it { is_expected.not_to contain_file(snapshots) }
    end

    with_params(server) { it { is_expected.not_to contain_file('/var/lib/discovery-snapshots') } }
    with_params(data_dir: '/opt/discovery', **server) { it { is_expected.to contain_file(snapshots).only_with(owned) } }
    with_params(snapshots: { directory: '/srv/kept' }, **server) { it { is_expected.to contain_file('/srv/kept') } }

    [{ manage_data_dir: false }, { snapshots: { every: 0 } }].each do |params|
      with_params(data_dir: '/opt/discovery', **server, **params) { it { is_expected.not_to contain_file(snapshots) } }
    end

    with_params(hardened: true, snapshots: { directory: '/srv/kept' }, **server) do
      it { expect(content(drop_in('places'))).to end_with("[Service]\nReadWritePaths='-/srv/kept'\n") }
    end

    with_params({}) { it { is_expected.to have_user_resource_count(0) } }

    with_params(extra_groups: ['docker']) do
      it 'sets the groups after the package and restarts the agent' do
        is_expected.to contain_user('discovery')
          .only_with(groups: ['docker'], membership: 'inclusive', require: 'Package[discovery]', notify: service)
      end
    end
  end

  describe 'restarts' do
    with_params(services: { x: {} }) do
      it { is_expected.to contain_package('discovery').with(notify: service) }
      [config_file, drop_in('hardened')].each { |path| it { is_expected.to contain_file(path).with(notify: service) } }

      it 'are not caused by definitions' do
        ['/etc/discovery', *titles('File').grep(%r{puppet\.d/})].each { |path| is_expected.to contain_file(path).without_notify }
      end
    end

    {
      { ports: { http: 8501 } } => " -http-addr='127.0.0.1:8501'",
      { client_addr: '0.0.0.0' } => " -http-addr='127.0.0.1:8500'",
      { client_addr: '192.0.2.1 192.0.2.2' } => " -http-addr='192.0.2.1:8500'",
      { addresses: { http: '192.0.2.5' } } => " -http-addr='192.0.2.5:8500'",
      { client_addr: '2001:db8::1' } => " -http-addr='[2001:db8::1]:8500'",
      { client_addr: '192.0.2.1', ports: { http: '-1' } } => ''
    }.each do |params, address|
      with_params(params) { it { is_expected.to contain_service('discovery').with_restart(restart + address) } }
    end

    with_params(restart_on_change: false, hardened: true) do
      it('are disabled') { expect(catalogue.resources.map { |resource| resource[:notify] }.join(', ')).not_to include('Service') }
      it { is_expected.to contain_file(drop_in('hardened')).with(before: service) }
    end
  end

  describe 'validation' do
    with_params(services: { x: {} }) do
      { config_file => '--as-configuration --whole', definition_file('service_x') => '--as-definition' }.each do |path, options|
        it "checks #{path} before it replaces the present one" do
          is_expected.to contain_file(path).with_validate_cmd(
            "/usr/bin/test ! -x '/usr/bin/discovery' || '/usr/bin/discovery' validate #{options} '%' || /usr/bin/test $? -ne 1"
          )
        end
      end
    end

    with_params(validate: false) { it { is_expected.to contain_file(config_file).without_validate_cmd } }

    with_params(command: '/opt/the agent/discovery') do
      it 'uses that command' do
        is_expected.to contain_file(config_file)
          .with_validate_cmd(containing(" || '/opt/the agent/discovery' validate --as-configuration --whole '%' "))
      end
    end
  end

  describe 'drop-ins' do
    with_params(hardened: true) do
      it 'links the hardened profile' do
        is_expected.to contain_file(drop_in('hardened')).only_with(ensure: 'link', target: '/usr/share/discovery/hardened.conf',
                                                                   owner: 'root', group: 'root', notify: service, before: service)
      end
    end

    with_params({}) do
      it { is_expected.to contain_file(drop_in('hardened')).with_ensure('absent') }
      it('has no directory without a file') { expect(titles('Discovery::Directory')).to be_empty }
    end

    with_params(config_dir: '/srv/my discovery', hardened: true, data_dir: '/srv/data') do
      it 'names the other directories' do
        expect(content(drop_in('places'))).to eq <<~TEXT
          # From Puppet, class discovery: what is elsewhere than the unit has it.
          [Unit]
          ConditionPathExists=
          ConditionPathExists=/srv/my discovery/agent.json
          [Service]
          ExecStartPre=+-/usr/bin/discovery unpack-cache '/srv/my discovery/agent.json' '/srv/my discovery/puppet.d' '/srv/my discovery/conf.d' $DISCOVERY_OPTS
          ExecStart=
          ExecStart=/usr/bin/discovery agent -config-file '/srv/my discovery/agent.json' \
          -config-dir '/srv/my discovery/puppet.d' -config-dir '/srv/my discovery/conf.d' $DISCOVERY_OPTS
          [Service]
          ReadWritePaths='-/srv/data'
        TEXT
      end
    end

    with_params(data_dir: '/srv/data') { it { is_expected.to contain_file(drop_in('places')).with_ensure('absent') } }

    [{}, from_file['/srv/discovery_1_all.deb']].each { |params| with_params(params) { it { is_expected.to have_exec_resource_count(0) } } }

    [{ hardened: true }, { config_dir: '/srv' }].each do |params|
      with_params(params) do
        it 'reloads systemd when one changes' do
          reload = 'discovery: systemd reads new units'
          expect(titles('Exec')).to eq [reload, 'discovery: /etc/systemd/system/discovery.service.d exists']
          is_expected.to contain_exec(reload).with_refreshonly(true)
          expect([catalogue.resource('Exec', reload)[:subscribe]].join(', ')).to include('hardened.conf', 'places.conf')
        end
      end
    end
  end
end
