import { Link } from 'wouter-preact';
import { useGet } from '../../api';
import { Command, Empty, formatBytes, Page, Status, Table, Tag, plural, type Tone } from '../../ui';
import { HEARTBEAT_MS } from '../fleet/observed';
import { clusterHref } from '../hrefs';
import { BytesMeter, Explained, reasonOf } from '../parts';
import { CreatePool, PoolActions } from './poolActions';

const TONES: Record<string, Tone | undefined> = { ok: 'good', filling: 'warn', low: 'bad', degraded: 'bad' };

export default function Pools() {
  const { data, error } = useGet('/v1/pools', {}, { poll: HEARTBEAT_MS });
  return (
    <Page
      title="Pools"
      description="The storage that holds volumes and disks on each node. A pool that is low or degraded accepts no new ones."
      actions={<CreatePool />}
    >
      <Table
        label="Pools"
        rows={{ data: data?.items, error }}
        rowKey={(pool) => `${pool.node_id}/${pool.name}`}
        search={(pool) => `${pool.node_name} ${pool.name} ${pool.state}`}
        columns={[
          {
            header: 'Pool',
            sort: (pool) => pool.name,
            cell: (pool) => (
              <Explained reason={pool.path}>
                {pool.name} {pool.default && <Tag>Default</Tag>} {pool.disabled && <Tag>Disabled</Tag>}
              </Explained>
            ),
          },
          {
            header: 'Node',
            sort: (pool) => pool.node_name,
            cell: ({ node_name }) => <Link href={clusterHref('nodes', node_name)}>{node_name}</Link>,
          },
          {
            header: 'State',
            sort: (pool) => pool.state,
            cell: (pool) => (
              <Explained reason={reasonOf(pool)}>
                <Status value={pool.state === 'ok' ? 'healthy' : pool.state} tone={TONES[pool.state]} />
              </Explained>
            ),
          },
          {
            header: 'Allocated',
            sort: (pool) => pool.allocated_bytes,
            cell: (pool) => (
              <BytesMeter label={`Allocated in ${pool.name}`} value={pool.allocated_bytes} max={pool.capacity_bytes} />
            ),
          },
          {
            header: 'Free on disk',
            sort: (pool) => pool.free_bytes ?? 0,
            cell: ({ free_bytes }) => (free_bytes === null ? '–' : formatBytes(free_bytes)),
          },
          {
            header: 'Contents',
            cell: ({ users }) =>
              users &&
              [plural(users.volumes, 'volume'), plural(users.disks, 'disk'), plural(users.vms, 'VM')].join(', '),
          },
          {
            header: 'Kind',
            cell: (pool) => <Explained reason={pool.method && `Snapshots by ${pool.method}`}>{pool.kind}</Explained>,
          },
          { header: '', cell: (pool) => <PoolActions pool={pool} /> },
        ]}
        empty={
          <Empty icon="disk" title="No pools">
            Each node brings a pool named default. <Link href="/cluster/nodes">Add a node</Link> first.
          </Empty>
        }
      />
      <Command words={['vt', 'nodes', 'pools', 'list']} />
    </Page>
  );
}
