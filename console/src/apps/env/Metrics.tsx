import { envFlags, useGet, type Schema } from '../../api';
import { Chart, Command, formatBytes, Loaded, Section, Select, useSearchParam } from '../../ui';
import { envPath, type EnvProps } from '../context';

const WINDOWS = [
  { value: '15m', label: 'Last 15 minutes' },
  { value: '1h', label: 'Last hour' },
  { value: '6h', label: 'Last 6 hours' },
];
const POLL_MS = 15_000;

const round = (value: number) => Number(value.toPrecision(3));

export function Metrics({ context }: EnvProps) {
  const [window, setWindow] = useSearchParam('window', '1h');
  const history = useGet('/v1/orgs/{org_id}/envs/{env_id}/metrics', envPath(context), {
    query: { window },
    poll: POLL_MS,
  });
  return (
    <Section
      title="Usage per instance"
      actions={<Select label="Period" value={window} options={WINDOWS} onChange={setWindow} />}
    >
      <Loaded query={history}>
        {({ series }) => {
          const lines = (measure: Exclude<keyof Schema<'UsagePoint'>, 'time'>) =>
            series.map(({ name, points }) => ({
              name,
              points: points.map((point) => ({ time: point.time, value: point[measure] })),
            }));
          return (
            <div class="stack">
              <Chart
                title="CPU, in percent of one core"
                series={lines('cpu_millis')}
                format={(millis) => `${round(millis / 10)}%`}
              />
              <Chart title="Memory" series={lines('memory_bytes')} format={formatBytes} binary />
              <Chart
                title="Requests per second"
                series={lines('requests_per_second')}
                format={(rate) => String(round(rate))}
              />
            </div>
          );
        }}
      </Loaded>
      <Command words={['vt', 'top', '--window', window, envFlags(context)]} />
    </Section>
  );
}
