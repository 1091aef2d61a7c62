import { hasCode, send, useGet, useOrg, type Schema } from '../api';
import { Action, Empty, Loaded, Meter, Section, Status, Table } from '../ui';
import { POLL_MS } from './meters';

const TONES = { ok: 'good', nearly_spent: 'warn', spent: 'bad', currency_changed: 'warn' } as const;

const template = (projectId: string) =>
  projectId ? '/v1/orgs/{org_id}/projects/{project_id}/budget' : '/v1/orgs/{org_id}/budget';

/** `holders` are the projects by id, and the org with an empty id. */
export function Budgets({ holders }: { holders: { value: string; label: string }[] }) {
  const { org_id, name: org } = useOrg();
  const budgets = useGet('/v1/orgs/{org_id}/budgets', { org_id }, { poll: POLL_MS });
  if (hasCode(budgets.error, 'insufficient_scope')) return null;
  const flags = (id: string) => [
    '--org',
    org,
    ...(id ? ['--project', holders.find(({ value }) => value === id)?.label ?? id] : []),
  ];
  const set = (
    <Action
      label="Set budget"
      description="The org's alert channels are notified at 80% and 100%. A budget never stops a workload."
      fields={{
        project_id: { label: 'Applies to', type: 'select', options: holders },
        amount: { label: 'Amount per month', required: true },
      }}
      command={({ project_id, amount }) => ['vt', 'billing', 'budgets', 'set', amount || 'AMOUNT', flags(project_id)]}
      run={({ project_id, amount }, key) =>
        send('put', template(project_id), { org_id, project_id }, { body: { amount }, key })
      }
    />
  );
  const remove = ({ project_id = '', name }: Schema<'BudgetStatus'>) => (
    <Action
      label="Remove"
      title={`Remove the budget of ${name}`}
      small
      command={() => ['vt', 'billing', 'budgets', 'unset', flags(project_id)]}
      run={(_, key) => send('delete', template(project_id), { org_id, project_id }, { key })}
    />
  );
  return (
    <Section title="Budgets" actions={set}>
      <Loaded query={budgets}>
        {({ items }) => (
          <Table
            label="Budgets"
            rows={items}
            rowKey={({ project_id }) => project_id ?? org_id}
            columns={[
              { header: 'Applies to', cell: ({ project_id, name }) => (project_id ? name : 'Whole org') },
              {
                header: 'Spent this month',
                cell: ({ name, spent, amount, currency }) => (
                  <Meter label={`Budget of ${name}`} value={Number(spent ?? 0)} max={Number(amount)}>
                    {`${spent ?? 'Unknown'} of ${amount} ${currency}`}
                  </Meter>
                ),
              },
              { header: 'Forecast', cell: ({ forecast }) => forecast },
              { header: 'State', cell: ({ state }) => <Status value={state} tone={TONES[state]} /> },
              { header: '', cell: remove },
            ]}
            empty={<Empty icon="alert" title="No budgets" />}
          />
        )}
      </Loaded>
    </Section>
  );
}
