import { send, useGet, type Schema } from '../../api';
import { Action, Button, Empty, Loaded, Notice, Page, Section, Status, Table, Tag, useSearchParam } from '../../ui';
import { Explained } from '../parts';
import { HEARTBEAT_MS } from './observed';
import { RegionImpact } from './RegionImpact';

const words = (text: string) => text.split(/[\s,]+/).filter(Boolean);

function AssignRegion() {
  return (
    <Action
      label="Assign machines"
      variant="primary"
      fields={{
        region: { label: 'Region', required: true },
        machines: { label: 'Machine names, separated by spaces', required: true },
      }}
      command={({ region, machines }) => [
        'vt',
        'regions',
        'assign',
        region || 'REGION',
        ...words(machines || 'MACHINE'),
      ]}
      run={({ region, machines }, key) =>
        send('post', '/v1/regions/assign', {}, { body: { region, machines: words(machines) }, key })
      }
    />
  );
}

function RoundTrips({ regions }: { regions: readonly Schema<'Region'>[] }) {
  return (
    <Section title="Round trips">
      <Table
        label="Round trips"
        rows={regions}
        rowKey={(region) => region.name}
        columns={[
          { header: 'From', cell: (region) => region.name },
          ...regions.map((to) => ({
            header: `To ${to.name}`,
            cell: (from: Schema<'Region'>) => {
              const trip = from.round_trips.find(({ region }) => region === to.name);
              return trip ? `${trip.millis} ms` : from === to ? '–' : 'No link';
            },
          })),
        ]}
      />
    </Section>
  );
}

export default function Regions() {
  const regions = useGet('/v1/regions', {}, { poll: HEARTBEAT_MS });
  const [selected, select] = useSearchParam('impact');
  return (
    <Page title="Regions" description="The locations of the cluster's machines." actions={<AssignRegion />}>
      <Loaded query={regions}>
        {({ items, displaced, unassigned }) => (
          <>
            {unassigned.length > 0 && (
              <Notice tone="warn">These machines have no region: {unassigned.join(', ')}.</Notice>
            )}
            <Table
              label="Regions"
              rows={items}
              rowKey={(region) => region.name}
              columns={[
                {
                  header: 'Name',
                  cell: (region) => (
                    <Explained reason={region.addresses.join(', ')}>
                      {region.name} {region.is_default && <Tag>Default</Tag>}
                    </Explained>
                  ),
                },
                {
                  header: 'State',
                  cell: ({ state }) => <Status value={state} tone={state === 'down' ? 'bad' : undefined} />,
                },
                { header: 'Nodes online', cell: (region) => `${region.nodes_online} of ${region.nodes}` },
                { header: 'Edges connected', cell: (region) => `${region.edges_connected} of ${region.edges}` },
                {
                  header: 'Servers',
                  cell: (region) => (
                    <>
                      {region.servers} {region.has_leader && <Tag>Leader</Tag>}
                    </>
                  ),
                },
                { header: 'Instances', cell: (region) => region.instances },
                { header: 'Displaced', cell: (region) => region.displaced },
                {
                  header: '',
                  cell: ({ name }) => (
                    <Button
                      onClick={() => {
                        select(name);
                      }}
                    >
                      Show impact
                    </Button>
                  ),
                },
              ]}
              empty={
                <Empty icon="globe" title="No regions" command={['vt', 'regions', 'assign', 'REGION', 'MACHINE']}>
                  A cluster in one location needs none.
                </Empty>
              }
            />
            {selected && <RegionImpact name={selected} />}
            {displaced.length > 0 && (
              <Section title="Displaced instances">
                <Table
                  label="Displaced instances"
                  rows={displaced}
                  rowKey={(row) => [row.env_id, row.process_type, row.from, row.to].join(' ')}
                  columns={[
                    { header: 'Environment', cell: (row) => row.env },
                    { header: 'Process', cell: (row) => row.process_type },
                    { header: 'From', cell: (row) => row.from },
                    { header: 'To', cell: (row) => row.to },
                    { header: 'Ready', cell: (row) => `${row.ready} of ${row.count}` },
                  ]}
                />
              </Section>
            )}
            {items.length > 1 && <RoundTrips regions={items} />}
          </>
        )}
      </Loaded>
    </Page>
  );
}
