import { Link } from 'wouter-preact';
import { envHref, useEnvironments, useSession } from '../api';
import { Page, Table, Time } from '../ui';

export function Overview() {
  const environments = useEnvironments(useSession().org);
  return (
    <Page title="Overview">
      <Table
        label="Environments"
        rows={environments}
        rowKey={({ env }) => env.id}
        columns={[
          { header: 'App', cell: (context) => <Link href={envHref(context)}>{context.app.name}</Link> },
          { header: 'Environment', cell: ({ env }) => env.name },
          { header: 'Created', cell: ({ env }) => <Time value={env.created_at} /> },
        ]}
      />
    </Page>
  );
}
