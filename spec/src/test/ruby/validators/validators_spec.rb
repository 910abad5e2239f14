# frozen_string_literal: true

# The validators with Debian's nginx, Apache, HAProxy and PostgreSQL. Only PostgreSQL is started, on a Unix socket.

require 'set'
require 'tmpdir'
require_relative '../../../../facter/test_configuration'
require_relative '../../resources/io/discovery/spec/guard/machine'
require_relative '../../../../../puppet-module/lib/puppet_x/discovery/guard/validators'

RSpec.describe PuppetX::Discovery::Guard::Validators do
  attr_reader :home

  before(:context) do
    @home = Dir.mktmpdir('validators', '/tmp')
    File.chmod(0o755, home)
    Dir.mkdir("#{home}/modules")
    File.symlink(File.expand_path('../../../../../puppet-module', __dir__), "#{home}/modules/discovery")
    Machine.prepare(home, "#{home}/modules")
  end

  after { FileUtils.rm_rf(%W[#{home}/etc #{home}/lib]) }
  after(:context) { FileUtils.remove_entry(home) }

  def write(name, text, mode = 0o644)
    FileUtils.mkdir_p(File.dirname("#{home}/#{name}"), mode: 0o755)
    "#{home}/#{name}".tap { |path| File.write(path, text) && File.chmod(mode, path) }
  end

  # Without lines, the unit is that of Debian's package.
  def unit(name, *lines)
    path = "lib/systemd/system/#{name}.service"
    write(path, lines.empty? ? File.read("/#{path}") : ['[Service]', *lines].join("\n"))
  end

  def drop_in(name, *lines)
    write("etc/systemd/system/#{name}.service.d/site.conf", ['[Service]', *lines].join("\n"))
  end

  def validator(name, **attributes)
    described_class.for(Puppet::Type.type(:service).new(title: 'title', name: name, provider: :systemd, **attributes), root: home)
  end

  def user
    Process.euid.zero? ? 'postgres' : Etc.getpwuid.name
  end

  def expect_valid(validator)
    expect([validator.call, validator.unproved]).to eq [nil, nil]
  end

  def expect_to_read(validator, file, line = 'misspelt on;')
    expect_valid(validator)
    valid = File.read(file)
    File.write(file, "#{valid}\n#{line}\n")
    expect(validator.call).to include 'misspelt'
    File.write(file, valid)
  end

  describe 'nginx', :web do
    let(:file) { write('etc/my site.conf', "pid #{home}/pid; events {}") }
    let(:start) { "/usr/sbin/nginx -e stderr -c '#{file}' -g 'daemon on; master_process on;'" }

    it 'reads the file of the start command, and runs nothing else of it' do
      expect_to_read(validator('web', start: %(/bin/sh -c "#{start} >#{home}/ran; touch #{home}/ran")), file)
      expect(File).not_to exist("#{home}/ran")
    end

    it 'follows a drop-in that the run has added' do
      unit('nginx')
      found = validator('nginx.service', start: 'systemctl start nginx')
      drop_in('nginx', 'ExecStart=', "ExecStart=#{start.sub(' -c', "\\\n# comment\n -c")}")
      expect(found.name).to eq 'nginx'
      expect_to_read(found, file)
    end

    it 'has no verdict if the program is not installed' do
      expect(validator('web', start: "#{home}/nginx")).to have_attributes(call: nil, unproved: /cannot be run/)
    end
  end

  describe 'Apache', :web do
    let(:text) { "LoadModule mpm_event_module /usr/lib/apache2/modules/mod_mpm_event.so\nServerName localhost\nErrorLog ${LOGS}/log" }

    it "reads an instance's directory and variables on Debian" do
      unit('apache2@')
      drop_in('apache2@', "Environment=APACHE_CONFDIR=#{home}/etc/%p-%i")
      write('etc/apache2-shop/envvars', "export LOGS=#{home} APACHE_RUN_DIR=#{home} APACHE_LOCK_DIR=#{home} APACHE_RUN_USER=#{user}")
      expect_to_read(validator('apache2@shop'), write('etc/apache2-shop/apache2.conf', text))
    end

    it 'gets the options of a unit in the style of RHEL' do
      variables = write('etc/sysconfig/httpd', %(OPTIONS="-d #{home}/etc -f httpd.conf"\nLOGS=#{home}))
      File.symlink('/usr/sbin/apache2', "#{home}/etc/httpd")
      unit('httpd', "EnvironmentFile=#{variables}", "ExecStart=#{home}/etc/httpd $OPTIONS -DFOREGROUND")
      expect_to_read(validator('httpd'), write('etc/httpd.conf', text), "<IfDefine FOREGROUND>\nmisspelt\n</IfDefine>")
    end
  end

  describe 'HAProxy' do
    let(:file) { write('etc/haproxy.cfg', "listen web\n  bind #{home}/socket\n") }

    it "reads all files of Debian's unit" do
      more = write('etc/conf.d/more.cfg', "backend more\n")
      unit('haproxy')
      drop_in('haproxy', 'EnvironmentFile=', %(Environment=CONFIG=#{file} "EXTRAOPTS=-q -f #{home}/etc/conf.d"))
      [file, more].each { |each| expect_to_read(validator('haproxy'), each) }
    end

    it 'reads the file of an instance of puppetlabs-haproxy' do
      unit('haproxy-shop', "  ExecStart=/usr/sbin/haproxy-systemd-wrapper -f #{file} -p #{home}/pid")
      expect_to_read(validator('haproxy-shop'), file)
    end
  end

  describe 'PostgreSQL' do
    def bin
      File.dirname(Dir.glob('/usr/lib/postgresql/*/bin/postgres').max)
    end

    def data
      "#{home}/data"
    end

    def run(program, *arguments)
      expect(described_class::Command.new(["#{bin}/#{program}", '-D', data, *arguments], user: user).complaint).to be_nil
    end

    def debian_cluster(name, text = "data_directory = '#{data}'")
      write("etc/postgresql/#{bin[/\d+/]}/#{name}/postgresql.conf", text).tap { |file| FileUtils.chown(user, nil, File.dirname(file)) }
    end

    before(:context) do
      FileUtils.chown(user, nil, FileUtils.mkdir(data))
      run('initdb', '--no-sync', '--auth=peer', '--auth-host=reject')
      run('pg_ctl', '-l', "#{data}/log", '-o', "-h '' -k #{data} -p 5999", 'start')
    end

    after(:context) { run('pg_ctl', '-m', 'immediate', 'stop') }

    let!(:settings) { write('data/postgresql.conf', '') }
    let!(:rules) { write('data/pg_hba.conf', 'local all all peer') }
    let(:rhel) do
      unit('postgresql', "User=#{user}", 'Environment=PGDATA=/missing', "ExecStart=#{bin}/postgres -D ${PGDATA}")
      drop_in('postgresql', "Environment=PGDATA=#{data}")
      validator('postgresql')
    end

    it 'reads both files with a unit in the style of RHEL' do
      expect_to_read(rhel, settings, 'work_mem = misspelt')
      expect_to_read(rhel, rules, 'local all all misspelt')
    end

    it 'reads the cluster of a start command' do
      ["su - #{user} -c '#{bin}/pg_ctl -D #{data} start'", "runuser -u #{user} -- #{bin}/pg_ctl start --pgdata=#{data}"].each do |start|
        expect_to_read(validator('db', start: start), settings, 'misspelt = 1')
      end
    end

    it "reads each of Debian's clusters that starts at boot" do
      unit('postgresql')
      File.write("#{File.dirname(debian_cluster('former', 'invalid'))}/start.conf", 'manual')
      [debian_cluster('main'), debian_cluster('shop')].each { |file| expect_to_read(validator('postgresql'), file, 'misspelt = 1') }
      expect_to_read(validator('postgresql'), rules, 'local all all misspelt')
    end

    it "reads only the cluster of Debian's instance" do
      unit('postgresql@')
      debian_cluster('main', 'invalid')
      expect_to_read(validator("postgresql@#{bin[/\d+/]}-my-shop"), debian_cluster('my-shop'), 'misspelt = 1')
    end

    it 'refuses rules that are empty or unreadable' do
      File.write(rules, '')
      expect(rhel.call).to include 'no rules'
      File.delete(rules)
      expect(rhel.call).to include 'could not open'
    end

    it 'accepts settings that need a restart, and a rule that only warns' do
      File.write(settings, "port = 6000\nshared_buffers = 20MB")
      File.write(rules, "local all all peer\nhostssl all all 127.0.0.1/32 md5")
      expect_valid(rhel)
    end

    it 'has no verdict on the rules without a login' do
      rhel
      drop_in('postgresql', "Environment=PGDATA=#{data} PGUSER=stranger")
      expect(rhel).to have_attributes(call: nil, unproved: /pg_hba.conf was not read.*stranger/)
    end
  end

  describe 'a service' do
    it 'has no validator if its program is unknown, confined or meant to stop' do
      unit('nginx', 'ExecStart=/usr/sbin/nginx')
      unit('confined', 'DynamicUser=yes', 'ExecStart=/usr/sbin/nginx')
      unit('malformed', "ExecStart=/usr/sbin/nginx '")
      starts = ['docker run nginx', 'setpriv --reuid=1 nginx', 'su -c nginx web', 'sh -c']
      expect(starts.map { |start| validator('nginx', start: start) }).to all be_nil
      expect(%w[missing confined malformed].map { |name| validator(name) }).to all be_nil
      expect([validator('nginx', ensure: :stopped), validator('nginx', provider: :recorded)]).to all be_nil
    end

    %w[shop-web shop- alias].each do |name|
      it "is validated with the user and groups of a drop-in for #{name}" do
        file = unit('shop-web', "ExecStart=#{write('etc/nginx', "#!/bin/sh\nid; exit 1", 0o755)}")
        File.symlink(file, file.sub('shop-web', 'alias'))
        drop_in(name, "User=#{user}")
        expect(validator('shop-web').call).to eq((Process.euid.zero? ? `id #{user}` : `id`).strip)
      end
    end

    it 'is not validated if its user does not exist' do
      unit('web', 'User=no-such-user', "ExecStart=#{write('etc/nginx', "#!/bin/sh\nexit 1", 0o755)}")
      expect(validator('web')).to have_attributes(call: nil, unproved: /no-such-user/)
    end
  end

  describe "a user's command" do
    it 'is judged by its status' do
      expect_valid(described_class.command(%w[echo warning]))
      expect(described_class.command(%w[false secret])).to have_attributes(name: 'false', call: /status 1/)
      expect(described_class.command(['sh', '-c', 'kill -9 $$']).call).to include 'signal'
    end

    it 'complains if it cannot be run, and uses no shell' do
      [['true; true'], [], ["\0"]].each { |argv| expect(described_class.command(argv).call).to include 'cannot be run' }
    end

    it 'keeps the end of a long output as one valid line' do
      complaint = described_class.command(['sh', '-c', 'seq 100000; printf "\377 last" >&2; exit 1']).call
      expect(complaint).to end_with('100000 ? last').and have_attributes(bytesize: be <= 800)
    end

    it 'is ended at its time limit' do
      [%w[yes], %w[tail -f /dev/null]].each { |argv| expect(described_class.command(argv, seconds: 0.1).call).to include 'did not end' }
    end
  end
end
