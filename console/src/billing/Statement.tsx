import type { ComponentChildren } from 'preact';
import { hasCode, type Schema } from '../api';
import { Empty, Icon, Loaded, Notice, Section, Stat, Table, type Loadable } from '../ui';
import { METERS } from './meters';

interface Props {
  query: Loadable<Schema<'Statement'>>;
  /** The URL of the same statement as CSV. */
  csv: string;
  showOrgs?: boolean;
  /** The filters. */
  children: ComponentChildren;
}

export function Statement({ query, csv, showOrgs, children }: Props) {
  if (hasCode(query.error, 'insufficient_scope')) {
    return (
      <Section title="Statement" actions={children}>
        <Notice>Statements need the scope billing:read. If you have it on a project, select that project.</Notice>
      </Section>
    );
  }
  const owner = ({ org, project }: Pick<Schema<'StatementLine'>, 'org' | 'project'>) =>
    `${showOrgs ? `${org.name} / ` : ''}${project?.name ?? 'No project'}`;
  const actions = (
    <>
      {children}
      <a class="button" href={csv} download>
        <Icon name="download" />
        Download CSV
      </a>
    </>
  );
  return (
    <Section title="Statement" actions={actions}>
      <Loaded query={query}>
        {(statement) => (
          <div class="stack">
            <Totals statement={statement} />
            {statement.subtotals.length > 1 && (
              <Table
                label="Subtotals"
                rows={statement.subtotals}
                rowKey={({ org, project }) => (project ?? org).id}
                columns={[
                  { header: 'Project', cell: owner },
                  {
                    header: 'Subtotal',
                    align: 'right',
                    cell: ({ amount }) => amount,
                    sort: ({ amount }) => Number(amount),
                  },
                ]}
              />
            )}
            <Table
              label="Charges"
              rows={statement.lines}
              rowKey={({ resource, meter }) => `${resource.id} ${meter}`}
              search={(line) => `${owner(line)} ${line.resource.name} ${line.meter}`}
              columns={[
                { header: 'Project', cell: owner },
                { header: 'Resource', cell: ({ resource }) => resource.name },
                { header: 'Meter', cell: ({ meter }) => METERS[meter].label },
                { header: 'Quantity', cell: ({ quantity, unit }) => `${Number(quantity).toFixed(6)} ${unit}` },
                { header: 'Price', align: 'right', cell: ({ unit_price }) => unit_price },
                {
                  header: 'Amount',
                  align: 'right',
                  cell: ({ amount }) => amount,
                  sort: ({ amount }) => Number(amount ?? 0),
                },
              ]}
              empty={<Empty icon="list" title={`Nothing was reserved in ${statement.month}`} />}
            />
          </div>
        )}
      </Loaded>
    </Section>
  );
}

function Totals({
  statement: { month, closed, currency, total = '', forecast = '' },
}: {
  statement: Schema<'Statement'>;
}) {
  if (!currency) return <Notice>{`${month} has no prices, so only quantities are shown.`}</Notice>;
  return (
    <div class="grid">
      <Stat label={`Total for ${month}`} value={`${total} ${currency}`}>
        {closed ? 'Closed' : 'So far'}
      </Stat>
      {!closed && (
        <Stat label="Forecast" value={`${forecast} ${currency}`}>
          At the end of the month if nothing changes
        </Stat>
      )}
    </div>
  );
}
