import { Link } from 'wouter-preact';
import { orgHref, useList, useOrg } from '../api';
import { Empty, formatBytes, Page, Select, Table, Time, useSearchParam } from '../ui';
import { Create } from './actions';
import { DatabaseStatus, POLL_MS } from './parts';

const FILTERS = [
  { value: '', label: 'Existing databases' },
  { value: 'true', label: 'Include deleted databases' },
];

export default function Databases() {
  const org = useOrg();
  const [deleted, setDeleted] = useSearchParam('deleted');
  const query = { include_deleted: deleted };
  return (
    <Page
      title="Databases"
      actions={
        <>
          <Select label="Databases to show" value={deleted} options={FILTERS} onChange={setDeleted} />
          <Create />
        </>
      }
    >
      <Table
        label="Databases"
        rows={useList('/v1/orgs/{org_id}/databases', { org_id: org.org_id }, { query, poll: POLL_MS })}
        rowKey={(database) => database.id}
        search={(database) => database.name}
        columns={[
          {
            header: 'Name',
            cell: ({ id, name }) => <Link href={orgHref(org, `/databases/${id}`)}>{name}</Link>,
            sort: ({ name }) => name,
          },
          { header: 'Status', cell: (database) => <DatabaseStatus database={database} /> },
          { header: 'Version', cell: ({ version }) => version ?? '–' },
          {
            header: 'Free space',
            cell: ({ free_bytes }) => (free_bytes === undefined ? '–' : formatBytes(free_bytes)),
          },
          { header: 'Restorable until', cell: ({ backup }) => <Time value={backup.restorable_until} /> },
        ]}
        empty={
          <Empty icon="server" title="No databases">
            vt runs PostgreSQL for your apps. With a backup store, it can restore any recent point in time.
          </Empty>
        }
      />
    </Page>
  );
}
