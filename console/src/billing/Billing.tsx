import { apiUrl, useGet, useList, useOrg } from '../api';
import { Page, Select, useSearchParam } from '../ui';
import { Budgets } from './Budgets';
import { POLL_MS } from './meters';
import { Prices, SetPrices } from './Prices';
import { Statement } from './Statement';

const PAST_MONTHS = 24;

function useMonth() {
  const [month, setMonth] = useSearchParam('month');
  const now = new Date();
  const past = Array.from({ length: PAST_MONTHS }, (_, index) =>
    new Date(Date.UTC(now.getUTCFullYear(), now.getUTCMonth() - index - 1)).toISOString().slice(0, 7),
  );
  return {
    query: month ? { month } : {},
    select: (
      <Select label="Month" value={month} options={[{ value: '', label: 'This month' }, ...past]} onChange={setMonth} />
    ),
  };
}

export function OrgBilling() {
  const { org_id } = useOrg();
  const { query, select } = useMonth();
  const [project_id, setProject] = useSearchParam('project');
  const projects = useList('/v1/orgs/{org_id}/projects', { org_id }).data ?? [];
  const template = project_id ? '/v1/orgs/{org_id}/projects/{project_id}/statement' : '/v1/orgs/{org_id}/statement';
  const path = { org_id, project_id };
  const statement = useGet(template, path, { query, poll: POLL_MS });
  const options = [{ value: '', label: 'Whole org' }, ...projects.map(({ id, name }) => ({ value: id, label: name }))];
  return (
    <Page title="Billing" description="What this org has reserved, by calendar month in UTC.">
      <Statement query={statement} csv={apiUrl(`${template}/csv`, path, query)}>
        {select}
        <Select label="Project" value={project_id} options={options} onChange={setProject} />
      </Statement>
      <Budgets holders={options} />
      <Prices />
    </Page>
  );
}

export function ClusterBilling() {
  const { query, select } = useMonth();
  const statement = useGet('/v1/billing/statement', {}, { query, poll: POLL_MS });
  return (
    <Page
      title="Cluster billing"
      description="What all orgs have reserved, by calendar month in UTC."
      actions={<SetPrices />}
    >
      <Statement query={statement} csv={apiUrl('/v1/billing/statement/csv', {}, query)} showOrgs>
        {select}
      </Statement>
      <Prices />
    </Page>
  );
}
