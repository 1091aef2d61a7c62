import { useLocation } from 'wouter-preact';
import { send, useList } from '../../api';
import { Action, Empty, KeyValues, Page, Section, Status, Table, Time } from '../../ui';
import { clusterHref } from '../hrefs';
import { VmLink } from '../links';
import { Named, useNameFilter } from '../Named';
import { changedSettings, lanOf, networkFields, settingFlags, SPANS, unusedFields, type Network } from './settings';

const PARENT = { label: 'Networks', href: '/cluster/networks' };

export default function NetworkPage() {
  return (
    <Named query={useList('/v1/networks', {}, { query: useNameFilter() })} noun="Network" parent={PARENT}>
      {(network) => (
        <Page key={network.id} title={network.name} crumbs={[PARENT]} actions={<Actions network={network} />}>
          <KeyValues
            items={{
              'Bridged to': network.bridge && <span class="mono">{lanOf(network)}</span>,
              Addresses: network.bridge && 'Assigned by the LAN (DHCP)',
              'IPv6 prefix': !network.bridge && <span class="mono">{network.cidr6}</span>,
              'IPv4 prefix': network.cidr4 && <span class="mono">{network.cidr4}</span>,
              Span: !network.bridge && SPANS[network.span],
              MTU: network.mtu,
              'VXLAN ID': !network.bridge && network.vni,
              Created: <Time value={network.created_at} />,
            }}
          />
          <Members network={network} />
        </Page>
      )}
    </Named>
  );
}

function Actions({ network }: { network: Network }) {
  const [, navigate] = useLocation();
  const path = { network_id: network.id };
  const inUse = network.vms.length > 0;
  return (
    <>
      <Action
        label="Edit"
        title={`Edit ${network.name}`}
        submitLabel="Save"
        description={inUse && 'While the network has VMs, only its name can change.'}
        fields={networkFields(network)}
        hide={unusedFields}
        command={(values) => [
          'vt',
          'vms',
          'networks',
          'update',
          network.name,
          values.name !== network.name && ['--name', values.name],
          settingFlags(values, network),
        ]}
        run={(values, key) =>
          send('patch', '/v1/networks/{network_id}', path, {
            body: { name: values.name, ...changedSettings(values, network) },
            key,
          })
        }
        onDone={({ resource }) => resource && navigate(clusterHref('networks', resource.name), { replace: true })}
      />
      <Action
        label="Delete"
        title={`Delete ${network.name}`}
        variant="danger"
        disabled={inUse && 'Remove its VMs first'}
        confirm={network.name}
        command={() => ['vt', 'vms', 'networks', 'delete', network.name]}
        run={(_, key) => send('delete', '/v1/networks/{network_id}', path, { key })}
        onDone={() => navigate(PARENT.href)}
      />
    </>
  );
}

function Members({ network }: { network: Network }) {
  const vms = useList('/v1/vms', {}).data ?? [];
  const vmOf = (id: string) => vms.find((vm) => vm.id === id);
  const candidates = vms.filter(
    ({ id, status }) => status === 'stopped' && !network.vms.some(({ vm_id }) => vm_id === id),
  );
  const address = { mono: true, placeholder: 'The next free address' };
  const add = (
    <Action
      label="Add VM"
      description="The VM gets the interface at its next start."
      disabled={candidates.length === 0 && 'Only a stopped VM can be added'}
      fields={{
        vm_id: { label: 'VM', type: 'select', options: candidates.map(({ id, name }) => ({ value: id, label: name })) },
        ipv6: { ...address, label: 'IPv6 address', hidden: Boolean(network.bridge) },
        ipv4: { ...address, label: 'IPv4 address', hidden: !network.cidr4 },
      }}
      command={({ vm_id, ipv6, ipv4 }) => [
        'vt',
        'vms',
        'networks',
        'join',
        network.name,
        vmOf(vm_id)?.name,
        ipv6 && ['--ipv6', ipv6],
        ipv4 && ['--ipv4', ipv4],
      ]}
      run={({ vm_id, ipv6, ipv4 }, key) =>
        send(
          'post',
          '/v1/networks/{network_id}/vms',
          { network_id: network.id },
          { body: { vm_id, ipv6: ipv6 || null, ipv4: ipv4 || null }, key },
        )
      }
    />
  );
  return (
    <Section title="VMs" actions={add}>
      <Table
        label="VMs"
        rows={network.vms.map((member) => ({ ...member, vm: vmOf(member.vm_id) }))}
        rowKey={({ vm_id }) => vm_id}
        search={({ vm, ipv6, ipv4 }) => [vm?.name, ipv6, ipv4].join(' ')}
        columns={[
          { header: 'VM', cell: ({ vm_id }) => <VmLink id={vm_id} /> },
          { header: 'Status', cell: ({ vm }) => vm && <Status value={vm.status} /> },
          { header: 'MAC address', cell: ({ mac }) => <span class="mono">{mac}</span> },
          !network.bridge && { header: 'IPv6 address', cell: ({ ipv6 }) => <span class="mono">{ipv6}</span> },
          !network.bridge && { header: 'IPv4 address', cell: ({ ipv4 }) => <span class="mono">{ipv4 ?? '–'}</span> },
          {
            header: '',
            cell: ({ vm_id, vm }) => (
              <Action
                small
                danger
                label="Remove"
                title={`Remove ${vm?.name ?? vm_id} from ${network.name}`}
                description="The VM loses its interface and its addresses in this network."
                disabled={vm?.status !== 'stopped' && 'Stop the VM first'}
                command={() => ['vt', 'vms', 'networks', 'leave', network.name, vm?.name]}
                run={(_, key) =>
                  send('delete', '/v1/networks/{network_id}/vms/{vm_id}', { network_id: network.id, vm_id }, { key })
                }
              />
            ),
          },
        ]}
        empty={
          <Empty icon="vm" title="No VMs">
            Stop a VM, add it here, and start it again.
          </Empty>
        }
      />
    </Section>
  );
}
