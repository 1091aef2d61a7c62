import { Link } from 'wouter-preact';
import { useGet } from '../../api';
import { Command, Empty, formatBytes, Page, Status, Table, type Tone } from '../../ui';
import { clusterHref } from '../hrefs';
import { BytesMeter, Explained, reasonOf } from '../parts';

const TONES: Record<string, Tone | undefined> = { ok: 'good', filling: 'warn', low: 'bad', degraded: 'bad' };

export default function Pools() {
  const { data, error } = useGet('/v1/pools', {});
  return (
    <Page
      title="Pools"
      description="The storage that holds volumes on each node. A pool that is low or degraded accepts no new volumes."
    >
      <Table
        label="Pools"
        rows={{ data: data?.items, error }}
        rowKey={(pool) => `${pool.node_id}/${pool.name}`}
        search={(pool) => `${pool.node_name} ${pool.name} ${pool.state}`}
        columns={[
          { header: 'Pool', sort: (pool) => pool.name, cell: (pool) => pool.name },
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
            header: 'Allocated to volumes',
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
          { header: 'Kind', cell: (pool) => pool.kind },
          { header: 'Snapshot method', cell: (pool) => pool.method },
        ]}
        empty={
          <Empty icon="disk" title="No pools">
            Each node brings a pool named default. <Link href="/cluster/nodes">Add a node</Link> first.
          </Empty>
        }
      />
      <Command words={['vt', 'pools', 'list']} />
    </Page>
  );
}
