import type { Schema } from '../api';
import { Chart, formatBytes, Loaded, Section, Select, useSearchParam, type Loadable } from '../ui';

const WINDOWS = [
  { value: '15m', label: 'Last 15 minutes' },
  { value: '1h', label: 'Last hour' },
  { value: '6h', label: 'Last 6 hours' },
];

const round = (value: number) => Number(value.toFixed(2));

/** Returns the request options for the period that the page shows. */
export function useUsagePeriod() {
  const [period] = useSearchParam('window', '1h');
  return { query: { window: period }, poll: 10_000 };
}

export function UsageCharts({ history }: { history: Loadable<Schema<'UsageHistory'>> }) {
  const [period, setPeriod] = useSearchParam('window', '1h');
  return (
    <Section title="Usage" actions={<Select label="Period" value={period} options={WINDOWS} onChange={setPeriod} />}>
      <Loaded query={history}>
        {({ series }) => {
          const of = (measure: Exclude<keyof Schema<'UsagePoint'>, 'time'>) =>
            series.map(({ name, points }) => ({
              name,
              points: points.map((point) => ({ time: point.time, value: point[measure] })),
            }));
          return (
            <div class="grid wide">
              <Chart title="CPU cores" series={of('cpu_millis')} format={(millis) => String(millis / 1000)} />
              <Chart title="Memory used" series={of('memory_bytes')} format={formatBytes} binary />
              <Chart title="Requests" series={of('requests_per_second')} format={(rate) => `${round(rate)}/s`} />
            </div>
          );
        }}
      </Loaded>
    </Section>
  );
}
