import { useList, type Schema } from '../../api';
import { Empty, formatBytes, Page, Section, Status, Table, type Loadable } from '../../ui';
import { NodeLink, VmLink } from '../links';
import type { Vm } from '../vms/lifecycle';
import { AttachToVm, CreateDisk, DiskActions } from './diskActions';

export default function Disks() {
  return (
    <Page title="Disks" description="Data disks for VMs. A disk outlives its VM." actions={<CreateDisk primary />}>
      <DiskTable rows={useList('/v1/disks', {})} />
    </Page>
  );
}

export function VmDisks({ vm }: { vm: Vm }) {
  const { data, error } = useList('/v1/disks', {});
  return (
    <Section
      title="Data disks"
      description="They can change only while the VM is stopped."
      actions={
        <>
          <CreateDisk />
          <AttachToVm vm={vm} disks={data ?? []} />
        </>
      }
    >
      <DiskTable rows={{ data: data?.filter(({ vm_id }) => vm_id === vm.id), error }} vm={vm} />
    </Section>
  );
}

function DiskTable({ rows, vm }: { rows: Loadable<Schema<'Disk'>[]>; vm?: Vm }) {
  return (
    <Table
      label="Disks"
      rows={rows}
      rowKey={(disk) => disk.id}
      search={({ name, status, pool, vm_name = '' }) => `${name} ${status} ${pool} ${vm_name}`}
      columns={[
        { header: 'Name', sort: (disk) => disk.name, cell: (disk) => disk.name },
        { header: 'Status', sort: (disk) => disk.status, cell: (disk) => <Status value={disk.status} /> },
        { header: 'Size', sort: (disk) => disk.size_bytes, cell: (disk) => formatBytes(disk.size_bytes) },
        !vm && { header: 'VM', cell: ({ vm_id }) => (vm_id ? <VmLink id={vm_id} /> : '–') },
        { header: 'Device', cell: ({ device }) => (device ? <span class="mono">{device}</span> : '–') },
        { header: 'Node', cell: (disk) => <NodeLink id={disk.node_id} /> },
        { header: 'Pool', cell: (disk) => disk.pool },
        { header: '', cell: (disk) => <DiskActions disk={disk} /> },
      ]}
      empty={
        vm ? (
          <Empty icon="disk" title="No data disks are attached" />
        ) : (
          <Empty icon="disk" title="No disks" command={['vt', 'vms', 'disks', 'create', 'NAME', '--size', '20Gi']}>
            Create a disk to store data apart from the root disk of a VM.
          </Empty>
        )
      }
    />
  );
}
