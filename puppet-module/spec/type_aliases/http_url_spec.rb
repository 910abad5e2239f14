# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Http_url' do
  it { is_expected.to allow_value('http://localhost') }
  it { is_expected.to allow_value('http://localhost:8080/health?full=1#top') }
  it { is_expected.to allow_value('HTTPS://[::1]:8443/a%20b') }
  it { is_expected.to allow_value('https://user:pw@web.example.lan/') }
  it { is_expected.to allow_value('http://web_1:8080?q=a|b') }
  it { is_expected.to allow_value('http://a/?q={"a":1}&b=100%') }
  it { is_expected.to allow_value('http://a/b c') }
  it { is_expected.to allow_value('http://[fe80::1%25eth0]/') }

  it { is_expected.not_to allow_value('') }
  it { is_expected.not_to allow_value('localhost') }
  it { is_expected.not_to allow_value('localhost:8080/health') }
  it { is_expected.not_to allow_value('ftp://localhost/') }
  it { is_expected.not_to allow_value('http://') }
  it { is_expected.not_to allow_value('http:///health') }
  it { is_expected.not_to allow_value('http://:80/') }
  it { is_expected.not_to allow_value('http://a b/') }
  it { is_expected.not_to allow_value('http://a|b/') }
  it { is_expected.not_to allow_value('http://[::1/') }
  it { is_expected.not_to allow_value("http://a/\n") }
  it { is_expected.not_to allow_value("http://a/\r\nX: y") }
end
