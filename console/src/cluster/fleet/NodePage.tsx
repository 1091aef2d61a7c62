import { useGet, useList, type Schema } from '../../api';
import { Command, Empty, formatBytes, humanize, KeyValues, Notice, Page, Section, Status, Table, Time } from '../../ui';
import { Named, useNameFilter } from '../Named';
import { LabelTags } from '../parts';
import { VmTable } from '../vms/VmTable';
import { DeleteNode, EditLabels, FenceNode, RotateKey } from './NodeActions';
import { NodeDrain } from './NodeDrain';
import { backupAge, NodeImpact } from './NodeImpact';
import { NodeInstances } from './NodeInstances';
import { NodeMemory } from './NodeMemory';
import { NodeSignals } from './NodeSignals';
import { NodeUsage } from './NodeUsage';
import { HEARTBEAT_MS, observedConditions } from './observed';
import { StateActions } from './StateActions';

interface Props {
  node: Schema<'Node'>;
}

const PARENT = { label: 'Nodes', href: '/cluster/nodes' };

const HEALTH = {
  suspect: 'The node has missed heartbeats.',
  degraded: 'The node is degraded.',
  offline: 'The node is offline. Check that the machine and its agent are running.',
};

export default function NodePage() {
  return (
    <Named query={useList('/v1/nodes', {}, { query: useNameFilter(), poll: HEARTBEAT_MS })} noun="Node" parent={PARENT}>
      {(node) => (
        <Page
          key={node.id}
          title={node.name}
          crumbs={[PARENT]}
          badge={
            <>
              <Status value={node.state} />
              <Status value={node.health} />
            </>
          }
          actions={
            <>
              <StateActions kind="nodes" machine={node} impact={<NodeImpact node={node} />} />
              <FenceNode node={node} />
              <DeleteNode node={node} />
            </>
          }
        >
          {conditions(node).map((text) => (
            <Notice key={text} tone={node.health === 'offline' ? 'bad' : 'warn'}>
              {text}
            </Notice>
          ))}
          {node.state === 'draining' && <NodeDrain node={node} />}
          <NodeSignals node={node} />
          <Details node={node} />
          <NodeUsage node={node} />
          <Workloads node={node} />
          <Command words={['vt', 'nodes', 'describe', node.name]} />
        </Page>
      )}
    </Named>
  );
}

function conditions(node: Schema<'Node'>): string[] {
  return [
    node.health !== 'online' && HEALTH[node.health],
    (node.health !== 'online' || node.state !== 'active') && node.detail,
    node.fenced && 'The node is fenced: it is confirmed to run nothing.',
    node.drain_forced && 'The drain also stops instances with volumes and VMs that cannot move.',
    node.flapping && "The node's health changes repeatedly. Check its network connection.",
    node.clock_skew && "The node's clock differs from the server's. Check its time synchronization.",
    ...observedConditions(node).map(([code, detail]) => `${humanize(code)}: ${detail}`),
  ].filter((text) => typeof text === 'string');
}

function Details({ node }: Props) {
  const { inventory, allocatable } = node;
  return (
    <Section
      title="Details"
      actions={
        <>
          <EditLabels node={node} />
          <RotateKey node={node} />
        </>
      }
    >
      <div class="columns">
        <KeyValues
          items={{
            'CPU cores': `${allocatable.cpu_millis / 1000} (${inventory.arch})`,
            'Memory used': <NodeMemory node={node} />,
            'Memory for workloads': formatBytes(allocatable.memory_bytes),
            Disk: formatBytes(allocatable.disk_bytes),
            Drivers: inventory.drivers.map(({ name, version }) => [name, version].filter(Boolean).join(' ')).join(', '),
            KVM: inventory.kvm ? 'Available' : 'Not available',
            Labels: <LabelTags labels={node.labels} />,
          }}
        />
        <KeyValues
          items={{
            Region: node.region,
            'Overlay address': <span class="mono">{node.overlay_ipv6}</span>,
            'Underlay addresses': node.underlay.join(', '),
            'Agent version': node.agent_version,
            'Last heartbeat': <Time value={node.observed_at} />,
            'Certificate expires': node.cert_not_after ? <Time value={node.cert_not_after} /> : undefined,
            Enrolled: <Time value={node.created_at} />,
            ID: <span class="mono">{node.id}</span>,
          }}
        />
      </div>
    </Section>
  );
}

function Workloads({ node }: Props) {
  const vms = useList('/v1/vms', {}, { query: { node_id: node.id } });
  const impact = useGet('/v1/nodes/{node_id}/impact', { node_id: node.id });
  return (
    <>
      <Section title="Instances">
        <NodeInstances node={node} />
      </Section>
      <Section title="VMs">
        <VmTable rows={vms} empty={<Empty title="No VM has its disk on this node" />} />
      </Section>
      <Section title="Volumes">
        <Table
          label="Volumes"
          rows={{ data: impact.data?.volumes, error: impact.error }}
          rowKey={(volume) => volume.volume_id}
          search={(volume) => volume.name}
          columns={[
            { header: 'Name', sort: (volume) => volume.name, cell: (volume) => volume.name },
            { header: 'Status', cell: (volume) => <Status value={volume.status} /> },
            { header: 'Size', sort: (volume) => volume.size_bytes, cell: (volume) => formatBytes(volume.size_bytes) },
            { header: 'Backup', cell: (volume) => humanize(backupAge(volume)) },
          ]}
          empty={<Empty title="No volumes are stored on this node" />}
        />
      </Section>
    </>
  );
}
