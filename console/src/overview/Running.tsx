import { Link } from 'wouter-preact';
import { useGet, useSession } from '../api';
import { Command, Empty, humanize, Loaded, Page, Status, Table, Time } from '../ui';
import { Gaps } from './Gaps';
import { isComplete, operationHref, targetHref } from './lists';

const POLL_MS = 10_000;

const kindLabel = (kind: string) => humanize(kind).replace(/^Vm\b/, 'VM');

export default function Running() {
  const { org } = useSession();
  const query = useGet('/v1/running-operations', {}, { query: { org_id: org?.org_id }, poll: POLL_MS });
  return (
    <Page
      title="Running operations"
      description="Deploys, tasks, VM operations, moves, backups and site jobs that have not ended."
    >
      <Loaded query={query}>
        {(data) => (
          <>
            <Gaps data={data} error={query.error} />
            <Table
              label="Running operations"
              rows={data.items}
              rowKey={({ id }) => id}
              search={({ id, kind, action, target }) => `${id} ${kind} ${action} ${target.name}`}
              columns={[
                {
                  header: 'Operation',
                  cell: (item) => <Link href={operationHref(item)}>{humanize(item.action)}</Link>,
                },
                { header: 'Kind', cell: ({ kind }) => kindLabel(kind), sort: ({ kind }) => kind },
                {
                  header: 'Target',
                  cell: ({ target }) => (
                    <>
                      <div class="muted">{kindLabel(target.kind)}</div>
                      {target.name && <Link href={targetHref(target)}>{target.name}</Link>}
                    </>
                  ),
                  sort: ({ target }) => target.name,
                },
                { header: 'Status', cell: ({ status }) => <Status value={status} /> },
                { header: 'Detail', cell: ({ detail }) => detail },
                {
                  header: 'Created',
                  cell: ({ created_at }) => <Time value={created_at} />,
                  sort: ({ created_at }) => created_at,
                },
              ]}
              empty={isComplete(query) && <Empty icon="clock" title="Nothing is running" />}
            />
          </>
        )}
      </Loaded>
      <Command words={['vt', 'running', org && ['--org', org.name]]} />
    </Page>
  );
}
