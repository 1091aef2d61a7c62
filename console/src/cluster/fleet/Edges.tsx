import { useList, type Schema } from '../../api';
import { Empty, humanize, Page, Status, Table, Time } from '../../ui';
import { Explained, reasonOf, regionColumn } from '../parts';
import { AddMachine, JoinTokens } from './JoinTokens';
import { HEARTBEAT_MS, observedConditions, observedTraffic } from './observed';
import { StateActions } from './StateActions';
import { WildcardCertificate } from './WildcardCertificate';

function problems(edge: Schema<'Edge'>): string {
  return [
    reasonOf(edge),
    edge.rejected_reason && `Rejected its routing table: ${edge.rejected_reason}`,
    ...observedConditions(edge).map(([code, detail]) => `${humanize(code)}: ${detail}`),
  ]
    .filter(Boolean)
    .join('. ');
}

export default function Edges() {
  const edges = useList('/v1/edges', {}, { poll: HEARTBEAT_MS });
  return (
    <Page
      title="Edges"
      description="The machines that accept connections from outside and forward them to instances."
      actions={<AddMachine kind="edge" />}
    >
      <Table
        label="Edges"
        rows={edges}
        rowKey={(edge) => edge.id}
        search={(edge) => [edge.name, edge.state, ...edge.addresses].join(' ')}
        columns={[
          {
            header: 'Name',
            sort: (edge) => edge.name,
            cell: (edge) => <Explained reason={edge.addresses.join(', ')}>{edge.name}</Explained>,
          },
          regionColumn(edges.data),
          {
            header: 'State',
            sort: (edge) => edge.state,
            cell: (edge) => (
              <Explained reason={problems(edge)}>
                <Status value={edge.state} />
              </Explained>
            ),
          },
          {
            header: 'Server link',
            cell: (edge) => <Status value={edge.connected ? 'connected' : 'not_connected'} />,
          },
          { header: 'Ports', cell: (edge) => observedTraffic(edge).ports.join(', ') || '–' },
          { header: 'Connections', cell: (edge) => observedTraffic(edge).connections ?? '–' },
          { header: 'Heartbeat', cell: (edge) => <Time value={edge.observed_at} /> },
          { header: '', cell: (edge) => <StateActions kind="edges" machine={edge} /> },
        ]}
        empty={
          <Empty icon="globe" title="No edges" command={['vt', 'nodes', 'tokens', 'create', '--kind', 'edge']}>
            Add an edge to make routes reachable.
          </Empty>
        }
      />
      <WildcardCertificate />
      <JoinTokens kind="edge" />
    </Page>
  );
}
