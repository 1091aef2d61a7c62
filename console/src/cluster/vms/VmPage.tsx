import { Link, useParams } from 'wouter-preact';
import { apiUrl, useList } from '../../api';
import {
  Button,
  Command,
  formatBytes,
  KeyValues,
  LogView,
  Notice,
  Page,
  Section,
  shellLine,
  Status,
  Time,
} from '../../ui';
import { clusterHref } from '../hrefs';
import { NodeLink } from '../links';
import { Named, useNameFilter } from '../Named';
import { LabelTags, reasonOf } from '../parts';
import { VmPlacement } from '../placement/Explanation';
import { VmDisks } from '../storage/Disks';
import { BackupsOfVm } from '../storage/VmBackups';
import { Availability } from './Availability';
import { CreateTemplate } from './CreateTemplate';
import { ExportVm } from './ExportVm';
import { Guest } from './Guest';
import type { Vm } from './lifecycle';
import { CancelOperation, FailedOperation, Operations } from './Operations';
import { PowerActions } from './PowerActions';
import { describeSize } from './size';
import { Snapshots } from './Snapshots';
import { CloneVm, DeleteVm, EditVm, MigrateVm, ResizeVm } from './VmActions';
import { VmRoutes } from './VmRoutes';
import { VmUsage } from './VmUsage';

const PARENT = { label: 'VMs', href: '/cluster/vms' };

const TABS = [
  { label: 'Overview', page: '', content: Overview },
  { label: 'Usage', page: '/usage', content: VmUsage },
  { label: 'Disks', page: '/disks', content: VmDisks },
  { label: 'Snapshots', page: '/snapshots', content: Snapshots },
  { label: 'Backups', page: '/backups', content: BackupsOfVm },
  { label: 'Routes', page: '/routes', content: VmRoutes },
  { label: 'Placement', page: '/placement', content: VmPlacement },
  { label: 'Operations', page: '/operations', content: Operations },
  { label: 'Logs', page: '/logs', content: Logs },
];

export default function VmPage() {
  const { tab } = useParams<{ tab?: string }>();
  const Content = TABS.find(({ page }) => page === `/${tab}`)?.content ?? Overview;
  return (
    <Named query={useList('/v1/vms', {}, { query: useNameFilter() })} noun="VM" parent={PARENT}>
      {(vm) => (
        <Page
          key={vm.id}
          title={vm.name}
          crumbs={[PARENT]}
          badge={<Status value={vm.status} />}
          description={describeSize(vm.resources)}
          tabs={TABS.map(({ label, page }) => ({ label, href: clusterHref('vms', vm.name, page) }))}
          actions={
            <>
              <Button
                icon="terminal"
                href={`/terminal/vm/${vm.id}`}
                disabled={vm.status !== 'running' && 'The VM is not running'}
              >
                Console
              </Button>
              {vm.image.firmware && (
                <Button
                  href={`/terminal/vm/${vm.id}/display`}
                  disabled={vm.status !== 'running' && 'The VM is not running'}
                >
                  Screen
                </Button>
              )}
              <PowerActions vm={vm} />
            </>
          }
        >
          <Progress vm={vm} />
          <FailedOperation vm={vm} />
          <Content vm={vm} />
        </Page>
      )}
    </Named>
  );
}

/** Explains why the VM is busy, or not in its desired state. */
function Progress({ vm }: { vm: Vm }) {
  if (vm.operation) {
    return (
      <Notice>
        <div class="row">
          {`A ${vm.operation.kind} operation is in progress. ${(vm.status !== vm.desired_state && reasonOf(vm)) || ''}`}
          <CancelOperation {...vm.operation} />
        </div>
      </Notice>
    );
  }
  const reason = reasonOf(vm);
  if (!reason || vm.status === vm.desired_state) return null;
  return <Notice tone={vm.status === 'error' ? 'bad' : vm.status === 'unknown' ? 'warn' : 'info'}>{reason}</Notice>;
}

function Overview({ vm }: { vm: Vm }) {
  const networks = (useList('/v1/networks', {}).data ?? []).flatMap(({ name, bridge, vms }) =>
    vms.filter(({ vm_id }) => vm_id === vm.id).map((member) => ({ name, bridge, ...member })),
  );
  return (
    <>
      <Section
        title="Details"
        actions={
          <>
            <EditVm vm={vm} />
            <ResizeVm vm={vm} />
            <CloneVm vm={vm} />
            <ExportVm vm={vm} />
            <MigrateVm vm={vm} />
            <CreateTemplate vms={[vm]} />
            <DeleteVm vm={vm} />
          </>
        }
      >
        <div class="columns">
          <KeyValues
            items={{
              'Desired state': <Status value={vm.desired_state} />,
              'Status changed': <Time value={vm.status_since} />,
              'Stop reason': vm.status === 'stopped' && reasonOf(vm),
              'Exit code': vm.exit_code ?? undefined,
              Node: <NodeLink id={vm.node_id} />,
              Driver: vm.driver,
              'CPU cores': vm.resources.cpu_millis / 1000,
              Memory: formatBytes(vm.resources.memory_bytes),
              Disk: formatBytes(vm.resources.disk_bytes),
            }}
          />
          <KeyValues
            items={{
              Image: (
                <span class="mono" title={vm.image.digest}>
                  {vm.image.ref}
                </span>
              ),
              Firmware: vm.image.firmware?.toUpperCase(),
              'Nested virtualization': vm.nested_virtualization && 'On',
              Command: vm.command.length > 0 ? <code>{shellLine(vm.command)}</code> : "The image's command",
              Address: vm.overlay_ipv6 && <span class="mono">{vm.overlay_ipv6}</span>,
              'DNS name': <span class="mono">{`${vm.name}.vm.vt.internal`}</span>,
              Networks:
                networks.length > 0 &&
                networks.map(({ name, bridge, mac, ipv4, ipv6 }) => (
                  <div key={name}>
                    <Link href={clusterHref('networks', name)}>{name}</Link>{' '}
                    <span class="mono">{bridge ? mac : (ipv4 ?? ipv6)}</span>
                  </div>
                )),
              Labels: <LabelTags labels={vm.labels} />,
              'Deletion protection': vm.protected ? 'On' : 'Off',
              Created: <Time value={vm.created_at} />,
              ID: <span class="mono">{vm.id}</span>,
            }}
          />
        </div>
      </Section>
      <Guest vm={vm} />
      <Availability vm={vm} />
      <Command words={['vt', 'vms', 'describe', vm.name]} />
    </>
  );
}

function Logs({ vm }: { vm: Vm }) {
  return (
    <>
      <LogView url={apiUrl('/v1/vms/{vm_id}/logs/stream', { vm_id: vm.id }, { tail_lines: 500 })} name={vm.name} />
      <Command words={['vt', 'vms', 'logs', vm.name, '--follow']} />
    </>
  );
}
