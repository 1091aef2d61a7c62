import { orgHref, send, useGet, useList, useOrg } from '../../api';
import { Action, Empty, Page, Section, Status, Table, Tag, Time } from '../../ui';
import { Scopes } from './grants';

const REVIEWS = '/v1/orgs/{org_id}/access-reviews';

export default function AccessReview() {
  const org = useOrg();
  const path = { org_id: org.org_id };
  const { data: report, error } = useGet('/v1/orgs/{org_id}/access-report', path, { poll: false });
  const sign = report && (
    <Action
      label="Sign off"
      description="Records in the audit log that you reviewed this list. It fails if access has changed since the list was loaded."
      variant="primary"
      needs="admin"
      fields={{ note: { label: 'Note' } }}
      command={({ note }) => [
        'vt',
        'orgs',
        'reviews',
        'sign',
        report.digest,
        note && ['--note', note],
        ['--org', org.name],
      ]}
      run={({ note }, key) => send('post', REVIEWS, path, { body: { digest: report.digest, note }, key })}
    />
  );
  return (
    <Page
      title="Access review"
      description="All members, grants and service principals. The time of the last use can be an hour early."
      crumbs={[{ label: 'Members', href: orgHref(org, '/members') }]}
      actions={sign}
    >
      <Table
        label="Access"
        rows={{ data: report?.entries, error }}
        rowKey={(entry) => entry.id}
        search={(entry) => `${entry.holder} ${entry.resource_path}`}
        columns={[
          { header: 'Holder', sort: ({ holder }) => holder, cell: ({ holder }) => holder },
          { header: 'Status', cell: ({ status }) => <Status value={status} /> },
          { header: 'Role', cell: ({ role }) => <Tag>{role ?? 'service principal'}</Tag> },
          { header: 'On', sort: (entry) => entry.resource_path, cell: (entry) => entry.resource_path },
          { header: 'Scopes', cell: ({ scopes }) => <Scopes scopes={scopes} /> },
          {
            header: 'Last used',
            sort: (entry) => entry.last_used_at ?? '',
            cell: ({ last_used_at }) => (last_used_at ? <Time value={last_used_at} /> : 'Not recorded'),
          },
        ]}
      />
      <Section title="Sign-offs">
        <Table
          label="Sign-offs"
          rows={useList(REVIEWS, path, { query: { order: 'desc' } })}
          rowKey={(review) => review.id}
          columns={[
            { header: 'Signed', cell: (review) => <Time value={review.created_at} /> },
            { header: 'Reviewer', cell: ({ reviewer }) => reviewer },
            { header: 'Note', cell: ({ note }) => note },
            {
              header: 'Access now',
              cell: ({ digest }) => report && (digest === report.digest ? 'The same' : 'Changed'),
            },
          ]}
          empty={<Empty icon="shield" title="No sign-offs" />}
        />
      </Section>
    </Page>
  );
}
