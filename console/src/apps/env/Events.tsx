import { useQuery } from '@tanstack/preact-query';
import { envFlags, get, queryClient, useGet, type EnvContext, type Query, type Schema } from '../../api';
import {
  Command,
  Empty,
  humanize,
  Loaded,
  Section,
  Select,
  shortId,
  Table,
  Time,
  Timeline,
  toneOf,
  useSearchParam,
} from '../../ui';
import { envPath, type EnvProps } from '../context';

type Event = Schema<'Event'>;

interface History {
  newestFirst: Event[];
  cursor: number;
  complete: boolean;
}

/** Every server allows this page size. */
const MIN_PAGE_SIZE = 100;
const MAX_PAGES_PER_FETCH = 10;
const MAX_EVENTS = 1000;
const CATCH_UP_MS = 1000;

const TYPES = ['deploy', 'instance', 'route', 'secret_bundle', 'task', 'volume', 'env'];
const SUMMARY_FIELDS = [
  'status',
  'desired_state',
  'state',
  'reason_code',
  'process_type',
  'name',
  'hostname',
  'detail',
  'message',
];

/** Reads the newest events. The API pages only from the oldest, so each reload continues where the last one stopped. */
function useEvents(context: EnvContext, filter: Query) {
  const { org_id, env_id } = envPath(context);
  const limit = useGet('/v1/capabilities', {}, { poll: false }).data?.limits.event_page_items ?? MIN_PAGE_SIZE;
  const queryKey = ['/v1/orgs/{org_id}/events', { ...filter, org_id, env_id }, 'newest'];
  const { data, error } = useQuery<History>({
    queryKey,
    refetchInterval: ({ state }) => state.data?.complete === false && CATCH_UP_MS,
    async queryFn({ signal }) {
      let history = queryClient.getQueryData<History>(queryKey) ?? { newestFirst: [], cursor: 0, complete: false };
      for (let pages = 0; pages < MAX_PAGES_PER_FETCH; pages++) {
        const query = { ...filter, env_id, limit, after_event_id: history.cursor };
        const { items, next_after_event_id, cut_short } = await get(
          '/v1/orgs/{org_id}/events',
          { org_id },
          query,
          signal,
        );
        history = {
          newestFirst: [...items.reverse(), ...history.newestFirst].slice(0, MAX_EVENTS),
          cursor: Math.max(history.cursor, next_after_event_id),
          complete: items.length < limit && !cut_short,
        };
        if (history.complete) break;
      }
      return history;
    },
  });
  return { data: data?.complete ? data.newestFirst : undefined, error };
}

function summary({ payload }: Event, omit?: string): string {
  return SUMMARY_FIELDS.flatMap((field) => {
    const value = payload[field];
    return typeof value === 'string' && value && field !== omit ? [`${field.replace('_', ' ')}: ${value}`] : [];
  }).join(', ');
}

export function Events({ context }: EnvProps) {
  const [type, setType] = useSearchParam('type');
  const prefix = type && `${type}.`;
  const options = [
    { value: '', label: 'All events' },
    ...TYPES.map((value) => ({ value, label: `${humanize(value)} events` })),
  ];
  return (
    <Section title="Events" actions={<Select label="Event type" value={type} options={options} onChange={setType} />}>
      <Table
        label="Events"
        rows={useEvents(context, { type: prefix })}
        rowKey={(event) => event.event_id}
        search={(event) => `${event.event_type} ${event.aggregate_id} ${summary(event)}`}
        columns={[
          { header: 'Time', cell: (event) => <Time value={event.occurred_at} /> },
          { header: 'Event', cell: (event) => <span class="mono">{event.event_type}</span> },
          {
            header: 'Resource',
            cell: ({ aggregate_id: id }) => (
              <span class="mono" title={id}>
                {shortId(id)}
              </span>
            ),
          },
          { header: 'Details', cell: (event) => <span class="address muted">{summary(event) || '–'}</span> },
          { header: 'By', cell: (event) => <span title={event.actor_id}>{humanize(event.actor_type)}</span> },
        ]}
        empty={<Empty icon="clock" title="No events of this type" />}
      />
      <Command words={['vt', 'events', 'tail', prefix && ['--type', prefix], envFlags(context)]} />
    </Section>
  );
}

/** The history of one resource, oldest first. */
export function EventTimeline({ context, query }: EnvProps & { query: Query }) {
  return (
    <Loaded query={useEvents(context, query)}>
      {(events) => (
        <Timeline
          entries={[...events].reverse().map((event) => {
            const { status } = event.payload;
            const word = typeof status === 'string' ? status : event.event_type.replace(/^.*\./, '');
            return {
              key: event.event_id,
              title: humanize(word),
              tone: toneOf(word),
              time: event.occurred_at,
              detail: summary(event, 'status'),
            };
          })}
        />
      )}
    </Loaded>
  );
}
