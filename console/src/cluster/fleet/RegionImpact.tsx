import { useGet, type Schema } from '../../api';
import { Loaded, Section, Status, Table } from '../../ui';
import { HEARTBEAT_MS } from './observed';

type Outcome = Schema<'RegionImpactDatabase'>['outcome'];
type Row = [kind: string, name: string, outcome: Outcome, detail: string];

const TONES = { stops: 'bad', reduced: 'warn', fails_over: 'good' } as const;
const NEEDS_BACKUP = 'Until it is restored from a backup';
const DATABASE = { stops: '', reduced: 'Loses its standby', fails_over: 'Its standby takes over' };

function rowsOf({ control_plane: control, ...impact }: Schema<'RegionImpact'>): Row[] {
  const voters = `Loses ${control.voters_lost} of ${control.voters} voters`;
  const rows: Row[] = [
    ...impact.edges.map(({ name }): Row => ['Edge', name, 'stops', `Active edges elsewhere: ${impact.edges_left}`]),
    ...impact.processes.map(({ env, process_type, instances, elsewhere, outcome, fallback }): Row => [
      'Process',
      `${env} ${process_type}`,
      outcome,
      `Loses ${instances} of ${instances + elsewhere} instances${fallback ? `; falls back to ${fallback}` : ''}`,
    ]),
    ...impact.databases.map(({ name, outcome }): Row => ['Database', name, outcome, DATABASE[outcome]]),
    ...impact.volumes.map(({ name }): Row => ['Volume', name, 'stops', NEEDS_BACKUP]),
    ...impact.vms.map(({ name }): Row => ['VM', name, 'stops', NEEDS_BACKUP]),
  ];
  if (!control.survives) rows.unshift(['Control plane', '', 'stops', `${voters}, so nothing fails over`]);
  else if (control.voters_lost > 0) rows.unshift(['Control plane', '', 'reduced', voters]);
  return rows;
}

export function RegionImpact({ name }: { name: string }) {
  return (
    <Section title={`If ${name} is lost`}>
      <Loaded query={useGet('/v1/regions/{name}/impact', { name }, { poll: HEARTBEAT_MS })}>
        {(impact) => (
          <Table
            label="Affected resources"
            rows={rowsOf(impact).map((row, index) => ({ row, index }))}
            rowKey={({ index }) => index}
            search={({ row }) => row.join(' ')}
            columns={[
              { header: 'Kind', cell: ({ row }) => row[0] },
              { header: 'Name', cell: ({ row }) => row[1] || '–' },
              { header: 'Outcome', cell: ({ row }) => <Status value={row[2]} tone={TONES[row[2]]} /> },
              { header: 'Detail', cell: ({ row }) => row[3] || '–' },
            ]}
          />
        )}
      </Loaded>
    </Section>
  );
}
