# frozen_string_literal: true

require 'spec_helper'

describe 'discovery' do
  describe 'the repository for apt' do
    update = 'discovery: apt reads the repository'
    source = '/etc/apt/sources.list.d/discovery.sources'
    key_file = '/etc/apt/discovery.asc'

    with_params({ repository: repository }, os: { family: 'Debian' }) do
      it 'has one source that contains the key' do
        expect(content(source)).to eq <<~TEXT
          Types: deb
          URIs: https://example.lan/discovery/apt
          Suites: stable
          Components: main
          Signed-By:
           -----BEGIN PGP PUBLIC KEY BLOCK-----
           .
           bWFu
           -----END PGP PUBLIC KEY BLOCK-----
        TEXT
      end

      it { expect(titles('Exec')).to eq [update] }
      it { is_expected.to contain_class('discovery::repository').with(before: ['Package[discovery]']) }
    end

    context 'on Debian 11, whose apt reads a key only from a file' do
      let(:facts) { { os: Facts::HOSTS.fetch('Debian 11') } }

      with_params(repository: repository) do
        it { expect(content(source)).to end_with("Components: main\nSigned-By: #{key_file}\n") }
        it { is_expected.to contain_file(key_file).with(ensure: 'file', content: repository[:key], owner: 'root', mode: '0644') }
        it { is_expected.to contain_file(key_file).that_comes_before("File[#{source}]") }
      end

      with_params(repository: repository, ensure: 'absent') { it { is_expected.to contain_file(key_file).with_ensure('absent') } }
    end

    {
      { package_ensure: '1.0~rc1' } => "madison 'discovery' | grep -qF ' 1.0~rc1 |'",
      { package_name: "it's" } => "madison 'it'\\''s' | grep -qF '|'"
    }.each do |params, ending|
      with_params(repository: repository, **params) do
        it('is read when its list lacks the wanted version') { expect(catalogue.resource('Exec', update)[:unless]).to end_with(ending) }
      end
    end
  end

  describe 'the RedHat family' do
    let(:facts) { { os: { family: 'RedHat' } } }

    # The module path has no yumrepo_core.
    with_params(repository: repository) do
      it 'verifies index and packages with the key of the catalog' do
        expect(content('/etc/pki/rpm-gpg/RPM-GPG-KEY-discovery')).to eq repository[:key]
        expect(content('/etc/yum.repos.d/discovery.repo')).to eq <<~TEXT
          [discovery]
          name=discovery
          baseurl=https://example.lan/discovery/rpm
          gpgkey=file:///etc/pki/rpm-gpg/RPM-GPG-KEY-discovery
          enabled=1
          gpgcheck=1
          repo_gpgcheck=1
          metadata_expire=5m
          skip_if_unavailable=1
        TEXT
      end

      it { is_expected.to have_exec_resource_count(0) }
    end

    with_params(install_method: 'file', package_checksum: '0' * 64, package_source: '/srv/discovery-0.1.0~snapshot2-1.x86_64.rpm') do
      it 'installs the file with rpm' do
        is_expected.to contain_package('discovery')
          .with(ensure: '0.1.0~snapshot2-1', provider: 'rpm', source: '/var/cache/discovery/discovery.rpm')
      end
    end
  end

  describe 'a wrong repository' do
    refuses(
      { repository: repository.merge(url: 'ftp://example.lan/discovery/') } => "parameter 'repository' entry 'url' expects",
      { repository: repository.merge(url: 'https://example.lan/my discovery') } => "parameter 'repository' entry 'url' expects",
      { repository: repository.merge(key: repository[:key].gsub('PUBLIC', 'PRIVATE')) } => "parameter 'repository' entry 'key' expects",
      { repository: repository, install_method: 'none' } => "no effect with install_method => 'none': remove one of them"
    )
  end
end
