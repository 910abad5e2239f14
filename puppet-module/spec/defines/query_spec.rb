# frozen_string_literal: true

require 'spec_helper'

describe 'discovery::query' do
  file = definition_file('query_x')
  let(:title) { 'x' }

  context 'on a server' do
    include_context 'on a server'

    with_params(query_name: '', service: '${match(1)}', tags: ['!old'], only_passing: true, ignore_check_ids: ['disk'],
                node_meta: { rack: 7 }, service_meta: { a: 'b' }, near: '_agent', nearest_n: 2, datacenters: ['paris'], merge: true,
                ttl: 10, template: true, regexp: '^(.*)$', remove_empty_tags: true, token: 'secret') do
      it 'writes all parameters' do
        service = { service: '${match(1)}', tags: ['!old'], only_passing: true, ignore_check_ids: ['disk'], node_meta: { rack: '7' },
                    service_meta: { a: 'b' }, near: '_agent', failover: { nearest_n: 2, datacenters: ['paris'], merge: true } }
        template = { type: 'name_prefix_match', regexp: '^(.*)$', remove_empty_tags: true }
        expect(content(file)).to eq json(queries: [{ name: '', token: 'secret', dns: { ttl: '10s' }, template: template,
                                                     service: service }])
      end

      it { is_expected.to contain_file(file).with_show_diff(false) }
    end

    it 'names query and service after the title' do
      expect(content(file)).to eq json(queries: [{ name: 'x', service: { service: 'x' } }])
    end

    [{ regexp: 'a' }, { service: '${name.full}' }, { query_name: '' }].each { |params| refuses(params => 'set template => true') }
  end

  context 'on a client agent' do
    it { expect(warnings.first).to include('declare it on the servers') }
  end
end
