import { Link, useLocation } from 'wouter-preact';
import { send, useList } from '../../api';
import { Action, Empty, Page, Table } from '../../ui';
import { clusterHref } from '../hrefs';
import { changedSettings, lanOf, networkFields, settingFlags, SPANS, unusedFields } from './settings';

export default function Networks() {
  const [, navigate] = useLocation();
  const create = (
    <Action
      label="Create network"
      variant="primary"
      icon="plus"
      fields={networkFields()}
      hide={unusedFields}
      command={(values) => ['vt', 'vms', 'networks', 'create', values.name || 'NAME', settingFlags(values)]}
      run={(values, key) =>
        send('post', '/v1/networks', {}, { body: { name: values.name, ...changedSettings(values) }, key })
      }
      onDone={({ resource }, { name }) => navigate(clusterHref('networks', resource?.name ?? name))}
    />
  );
  return (
    <Page
      title="Networks"
      description="Additional interfaces for VMs: in a private network, or in the LAN of the nodes."
      actions={create}
    >
      <Table
        label="Networks"
        rows={useList('/v1/networks', {})}
        rowKey={(network) => network.id}
        search={({ name, cidr6, cidr4 }) => [name, cidr6, cidr4].join(' ')}
        columns={[
          {
            header: 'Name',
            sort: ({ name }) => name,
            cell: ({ name }) => <Link href={clusterHref('networks', name)}>{name}</Link>,
          },
          { header: 'Bridged to', cell: (network) => <span class="mono">{lanOf(network) ?? '–'}</span> },
          { header: 'IPv6 prefix', cell: ({ bridge, cidr6 }) => <span class="mono">{bridge ? '–' : cidr6}</span> },
          { header: 'IPv4 prefix', cell: ({ cidr4 }) => <span class="mono">{cidr4 ?? '–'}</span> },
          { header: 'Span', cell: ({ span }) => SPANS[span] },
          { header: 'MTU', cell: ({ mtu }) => mtu },
          { header: 'VMs', sort: ({ vms }) => vms.length, cell: ({ vms }) => vms.length },
        ]}
        empty={
          <Empty icon="network" title="No networks" command={['vt', 'vms', 'networks', 'create', 'NAME']}>
            Create a network, then add stopped VMs to it.
          </Empty>
        }
      />
    </Page>
  );
}
