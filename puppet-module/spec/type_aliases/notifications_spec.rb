# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Notifications' do
  it { is_expected.to allow_value({ 'contacts' => ['ops@example.lan'], 'hold' => 30, 'remind' => 0 }) }
  it do
    is_expected.to allow_value({ 'channels' => { 'chat' => { 'url' => sensitive('https://chat.example.lan/x'), 'format' => 'slack' } } })
  end

  it { is_expected.not_to allow_value({ 'contact' => ['ops@example.lan'] }) }
  it { is_expected.not_to allow_value({ 'smtp' => { 'encryption' => 'ssl' } }) }
end
