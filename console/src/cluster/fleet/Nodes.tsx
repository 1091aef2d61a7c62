import { Link } from 'wouter-preact';
import { useList } from '../../api';
import { Empty, Page, Status, Table, Time } from '../../ui';
import { clusterHref } from '../hrefs';
import { labelWords } from '../labels';
import { LabelTags, regionColumn } from '../parts';
import { AddMachine, JoinTokens } from './JoinTokens';
import { NodeMemory } from './NodeMemory';
import { HEARTBEAT_MS, isSilent, observedInstances } from './observed';

export default function Nodes() {
  const nodes = useList('/v1/nodes', {}, { poll: HEARTBEAT_MS });
  return (
    <Page title="Nodes" description="The machines that run instances and VMs." actions={<AddMachine kind="node" />}>
      <Table
        label="Nodes"
        rows={nodes}
        rowKey={(node) => node.id}
        search={(node) => [node.name, node.state, node.health, ...labelWords(node.labels)].join(' ')}
        columns={[
          {
            header: 'Name',
            sort: (node) => node.name,
            cell: ({ name }) => <Link href={clusterHref('nodes', name)}>{name}</Link>,
          },
          regionColumn(nodes.data),
          { header: 'State', sort: (node) => node.state, cell: (node) => <Status value={node.state} /> },
          {
            header: 'Health',
            sort: (node) => node.health,
            cell: (node) => <Status value={node.fenced ? 'fenced' : node.health} />,
          },
          {
            header: 'Instances',
            sort: (node) => observedInstances(node).length,
            cell: (node) => (isSilent(node) ? 'Unknown' : observedInstances(node).length),
          },
          {
            header: 'CPU cores',
            sort: (node) => node.allocatable.cpu_millis,
            cell: (node) => node.allocatable.cpu_millis / 1000,
          },
          {
            header: 'Memory used',
            cell: (node) => <NodeMemory node={node} />,
          },
          { header: 'Labels', cell: (node) => <LabelTags labels={node.labels} /> },
          { header: 'Heartbeat', cell: (node) => <Time value={node.observed_at} /> },
        ]}
        empty={
          <Empty icon="node" title="No nodes" command={['vt', 'nodes', 'tokens', 'create', '--kind', 'node']}>
            Add a node to run apps and VMs.
          </Empty>
        }
      />
      <JoinTokens kind="node" />
    </Page>
  );
}
