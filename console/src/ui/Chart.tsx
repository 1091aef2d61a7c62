import { lazy, Suspense } from 'preact/compat';

export interface ChartSeries {
  name: string;
  /** A null value leaves a gap. */
  points: { time: string; value: number | null | undefined }[];
}

export interface ChartProps {
  title: string;
  series: ChartSeries[];
  format: (value: number) => string;
  /** Places the axis ticks at powers of two, for sizes in bytes. */
  binary?: boolean;
}

const Plot = lazy(() => import('./Plot'));

/** A time-series chart with one line per series. */
export function Chart(props: ChartProps) {
  const hasData = props.series.some(({ points }) => points.some(({ value }) => typeof value === 'number'));
  return (
    <figure class="card chart">
      <figcaption>{props.title}</figcaption>
      {hasData ? (
        <Suspense fallback={<div class="chart-blank" />}>
          <Plot {...props} />
        </Suspense>
      ) : (
        <div class="chart-blank muted">No samples in this period</div>
      )}
    </figure>
  );
}
