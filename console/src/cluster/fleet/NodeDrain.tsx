import { Link } from 'wouter-preact';
import { send, useGet, type Schema } from '../../api';
import { Action, Empty, Section, shortId, Status, Table, Tag, type Tone } from '../../ui';
import { clusterHref } from '../hrefs';
import { NodeLink } from '../links';
import { Explained, Fix, reasonOf } from '../parts';
import { HEARTBEAT_MS } from './observed';

type Workload = Schema<'DrainWorkload'>;

const TONES: Record<Workload['progress'], Tone> = { moving: 'info', stopping: 'info', waiting: 'warn', blocked: 'bad' };
const KINDS: Record<Workload['kind'], string> = { instance: 'Instance', vm: 'VM', template: 'Template' };

const forceStops = ({ kind, running, progress, reason_code }: Workload) =>
  running && progress === 'blocked' && (kind === 'vm' || reason_code === 'drain_blocked_stateful');

/** What remains on a draining node, and why. */
export function NodeDrain({ node }: { node: Schema<'Node'> }) {
  const path = { node_id: node.id };
  const { data, error } = useGet('/v1/nodes/{node_id}/drain-status', path, { poll: HEARTBEAT_MS });
  const canForce = data && !data.forced && data.workloads.some(forceStops);
  const force = canForce && (
    <Action
      label="Force drain"
      title={`Force the drain of ${node.name}`}
      description="Stops instances with volumes and VMs that cannot move. No data is deleted."
      confirm={node.name}
      command={() => ['vt', 'nodes', 'drain', node.name, '--force']}
      run={(_, key) => send('post', '/v1/nodes/{node_id}/drain', path, { body: { force: true }, key })}
    />
  );
  return (
    <Section
      title="Drain"
      description="What remains on the node. Only blocked workloads need you to act."
      actions={force}
    >
      <Table
        label="Remaining workloads"
        rows={{ data: data?.workloads, error }}
        rowKey={(workload) => workload.id}
        search={({ name, progress }) => `${name} ${progress}`}
        columns={[
          { header: 'Workload', sort: (workload) => workload.name, cell: (workload) => <Name {...workload} /> },
          {
            header: 'Progress',
            sort: (workload) => workload.progress,
            cell: (workload) => (
              <Explained reason={reasonOf(workload)}>
                <Status value={workload.progress} tone={TONES[workload.progress]} />
              </Explained>
            ),
          },
          { header: 'Target', cell: (workload) => <NodeLink id={workload.target_node_id} /> },
          { header: 'Fix', cell: (workload) => <Fix text={workload.fix} /> },
        ]}
        empty={<Empty icon="check" title="The node is empty" />}
      />
    </Section>
  );
}

function Name({ kind, id, name, running }: Workload) {
  return (
    <Explained reason={kind === 'instance' ? shortId(id) : running ? undefined : 'Only its disk is on the node'}>
      {kind === 'vm' ? <Link href={clusterHref('vms', name)}>{name}</Link> : name} <Tag>{KINDS[kind]}</Tag>
    </Explained>
  );
}
