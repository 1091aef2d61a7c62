import { send, useGet, type Result } from '../../api';
import { Action, Notice, Page, Section, Status, Table, Time, type Tone } from '../../ui';
import { HEARTBEAT_MS } from '../fleet/observed';
import { NodeLink } from '../links';
import { Explained } from '../parts';
import { ContinuousBackup } from './ContinuousBackup';
import { Orphans } from './Orphans';

type HeldNode = Result<'get', '/v1/cluster/recovery'>['nodes'][number];

const STATES: Record<HeldNode['state'], { tone: Tone; note?: string }> = {
  waiting: { tone: 'warn', note: 'Check that the machine and its agent are running.' },
  agent_too_old: { tone: 'bad', note: 'The agent cannot report. Upgrade it, or skip the node.' },
  ahead: {
    tone: 'bad',
    note: 'It has seen these event ids after an earlier restore. Restore again, as the cluster status describes.',
  },
  reported: { tone: 'good' },
  skipped: { tone: 'neutral', note: 'It receives no work until it has reported.' },
};

export default function Recovery() {
  const status = useGet('/v1/cluster/recovery', {}, { poll: HEARTBEAT_MS }).data;
  return (
    <Page
      title="Recovery"
      description={
        <>
          The backup of the control plane, and what remains to be done after a restore.{' '}
          {status?.restored_at && (
            <>
              The last restore was <Time value={status.restored_at} />.
            </>
          )}
        </>
      }
    >
      {status?.in_progress && (
        <Notice tone="warn">
          The control plane was restored. Nothing is allocated until every node has reported or is skipped.
        </Notice>
      )}
      {status && status.nodes.length > 0 && <HeldNodes nodes={status.nodes} />}
      <ContinuousBackup />
      <Orphans />
    </Page>
  );
}

function HeldNodes({ nodes }: { nodes: HeldNode[] }) {
  return (
    <Section title="Node reports" description="After a restore, each node reports its VMs, instances and volumes.">
      <Table
        label="Node reports"
        rows={nodes}
        rowKey={(node) => node.node_id}
        search={({ name, state }) => `${name} ${state}`}
        columns={[
          { header: 'Node', sort: (node) => node.name, cell: (node) => <NodeLink id={node.node_id} /> },
          {
            header: 'State',
            sort: (node) => node.state,
            cell: ({ state }) => (
              <Explained reason={STATES[state].note}>
                <Status value={state} tone={STATES[state].tone} />
              </Explained>
            ),
          },
          {
            header: '',
            cell: ({ node_id, name, state }) =>
              (state === 'waiting' || state === 'agent_too_old') && (
                <Action
                  small
                  label="Skip"
                  title={`Stop waiting for ${name}`}
                  description="Power the node off first: a VM that moved to it after the backup could otherwise run twice."
                  confirm={name}
                  command={() => ['vt', 'cluster', 'recovery', 'skip', name]}
                  run={(_, key) => send('post', '/v1/cluster/recovery/nodes/{node_id}/skip', { node_id }, { key })}
                />
              ),
          },
        ]}
      />
    </Section>
  );
}
