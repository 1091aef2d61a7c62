import type { ComponentChildren } from 'preact';
import { Link } from 'wouter-preact';
import { Status, Table, Time, type Loadable } from '../../ui';
import { clusterHref } from '../hrefs';
import { labelWords } from '../labels';
import { NodeLink } from '../links';
import { Explained, reasonOf } from '../parts';
import type { Vm } from './lifecycle';
import { describeSize } from './size';

export function VmTable({ rows, empty }: { rows: Loadable<Vm[]>; empty?: ComponentChildren }) {
  return (
    <Table
      label="VMs"
      rows={rows}
      rowKey={(vm) => vm.id}
      search={(vm) => [vm.name, vm.status, vm.image.ref, ...labelWords(vm.labels)].join(' ')}
      columns={[
        {
          header: 'Name',
          sort: (vm) => vm.name,
          cell: (vm) => <Link href={clusterHref('vms', vm.name)}>{vm.name}</Link>,
        },
        {
          header: 'Status',
          sort: (vm) => vm.status,
          cell: (vm) => (
            <Explained reason={vm.status === vm.desired_state ? undefined : reasonOf(vm)}>
              <Status value={vm.status} />
            </Explained>
          ),
        },
        { header: 'Image', cell: (vm) => <span class="mono">{vm.image.ref}</span> },
        { header: 'Size', sort: (vm) => vm.resources.memory_bytes, cell: (vm) => describeSize(vm.resources) },
        { header: 'Node', cell: (vm) => <NodeLink id={vm.node_id} /> },
        { header: 'Created', sort: (vm) => vm.created_at, cell: (vm) => <Time value={vm.created_at} /> },
      ]}
      empty={empty}
    />
  );
}
