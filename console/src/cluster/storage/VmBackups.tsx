import { Link } from 'wouter-preact';
import { useList } from '../../api';
import { capitalize, Empty, formatBytes, Notice, Page, Section, Status, Table, Tag, Time } from '../../ui';
import { clusterHref } from '../hrefs';
import { Explained, reasonOf } from '../parts';
import type { Vm } from '../vms/lifecycle';
import { describeSchedule } from '../vms/schedule';
import { BackupActions, BackUpNow, EditSchedule } from './backupActions';

const MAX_BACKUPS = 1000;

export default function VmBackups() {
  return (
    <Page title="VM backups" description="The newest backups of all VMs, including deleted ones.">
      <BackupTable />
    </Page>
  );
}

export function BackupsOfVm({ vm }: { vm: Vm }) {
  return (
    <Section
      title="Backups"
      description={`Copies of all disks in the backup store. ${describeSchedule(vm.backup)}.`}
      actions={
        <>
          <EditSchedule vm={vm} />
          <BackUpNow vm={vm} />
        </>
      }
    >
      {vm.backup?.overdue && <Notice tone="warn">The schedule has missed at least two backups in a row.</Notice>}
      <BackupTable vm={vm} />
    </Section>
  );
}

function BackupTable({ vm }: { vm?: Vm }) {
  const vms = useList('/v1/vms', {}, { poll: false }).data;
  const names = new Map(vms?.map(({ id, name }) => [id, name]));
  return (
    <Table
      label="Backups"
      rows={useList('/v1/vm-backups', {}, { query: { vm_id: vm?.id, order: 'desc' }, max: MAX_BACKUPS })}
      rowKey={(backup) => backup.id}
      search={({ id, vm_id, vm_name, status }) => `${id} ${names.get(vm_id) ?? vm_name} ${status}`}
      columns={[
        !vm && {
          header: 'VM',
          cell: ({ vm_id, vm_name }) => {
            const name = names.get(vm_id);
            return name ? (
              <Link href={clusterHref('vms', name, '/backups')}>{name}</Link>
            ) : (
              <>
                {vm_name} {vms && <Tag>Deleted</Tag>}
              </>
            );
          },
        },
        {
          header: 'Data from',
          sort: (backup) => backup.data_time,
          cell: (backup) => <Time value={backup.data_time} />,
        },
        {
          header: 'Status',
          cell: (backup) => (
            <Explained reason={reasonOf(backup)}>
              <Status value={backup.status === 'running' ? 'in_progress' : backup.status} />
            </Explained>
          ),
        },
        { header: 'Trigger', cell: (backup) => capitalize(backup.trigger) },
        { header: 'Size', cell: ({ size_bytes }) => (size_bytes === undefined ? '–' : formatBytes(size_bytes)) },
        {
          header: 'Added to store',
          cell: ({ stored_bytes }) => (stored_bytes === undefined ? '–' : formatBytes(stored_bytes)),
        },
        { header: 'VM paused', cell: ({ pause_ms }) => (pause_ms === undefined ? '–' : `${pause_ms} ms`) },
        { header: 'Consistency', cell: (backup) => backup.consistency ?? '–' },
        { header: '', cell: (backup) => <BackupActions backup={backup} /> },
      ]}
      empty={
        <Empty icon="shield" title="No backups" command={['vt', 'vms', 'backups', 'create', vm?.name ?? 'VM']}>
          Without a backup, a VM is lost with the disk of its node.
        </Empty>
      }
    />
  );
}
