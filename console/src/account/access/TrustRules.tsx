import { invalidField, send, useList, useOrg, type Schema } from '../../api';
import { Action, Empty, lines, Section, Table } from '../../ui';

const HOSTED_ISSUERS = { github: 'https://token.actions.githubusercontent.com', gitlab: 'https://gitlab.com' };

function parseClaims(text: string): Record<string, string> {
  const claims = new Map<string, string>();
  for (const line of lines(text)) {
    const [, name, value] = /^(\w+)\s*=\s*(.+)$/.exec(line) ?? [];
    if (!name || !value || claims.has(name))
      throw invalidField('/match/claims', 'must be NAME=VALUE, with each name once');
    claims.set(name, value);
  }
  return Object.fromEntries(claims);
}

export function TrustRules() {
  const { org_id, name: org } = useOrg();
  const principals = useList('/v1/orgs/{org_id}/service-principals', { org_id }).data ?? [];
  const nameOf = (principalId: string) => principals.find(({ id }) => id === principalId)?.name ?? principalId;
  return (
    <Section
      title="Trust rules"
      description="Jobs of GitHub Actions and GitLab that sign in as a service principal without its secret."
      actions={principals.length > 0 && <AddRule principals={principals} />}
    >
      <Table
        label="Trust rules"
        rows={useList('/v1/orgs/{org_id}/trust-rules', { org_id })}
        rowKey={({ id }) => id}
        columns={[
          { header: 'Service principal', cell: ({ principal_id }) => nameOf(principal_id) },
          { header: 'Issuer', cell: ({ match }) => match.issuer },
          {
            header: 'Claims',
            cell: ({ match }) =>
              Object.entries(match.claims).map(([name, value]) => (
                <div key={name} class="mono">
                  {name}={value}
                </div>
              )),
          },
          {
            header: '',
            cell: ({ id, principal_id }) => (
              <Action
                small
                label="Delete rule"
                description="Tokens that were already issued expire within 15 minutes."
                needs="admin"
                confirm={nameOf(principal_id)}
                command={() => ['vt', 'orgs', 'trust-rules', 'delete', id, '--org', org]}
                run={(_, key) =>
                  send(
                    'delete',
                    '/v1/orgs/{org_id}/trust-rules/{trust_rule_id}',
                    { org_id, trust_rule_id: id },
                    { key },
                  )
                }
              />
            ),
          },
        ]}
        empty={<Empty icon="key" title="No trust rules" />}
      />
    </Section>
  );
}

function AddRule({ principals }: { principals: Schema<'ServicePrincipal'>[] }) {
  const { org_id, name: org } = useOrg();
  return (
    <Action
      label="Add trust rule"
      icon="plus"
      needs="admin"
      fields={{
        principal_id: {
          label: 'Service principal',
          type: 'select',
          options: principals.map(({ id, name }) => ({ value: id, label: name })),
        },
        system: {
          label: 'CI system',
          type: 'select',
          options: [
            { value: 'github', label: 'GitHub Actions' },
            { value: 'gitlab', label: 'GitLab' },
          ],
        },
        issuer: { label: 'Issuer', hint: 'Only for a self-hosted installation.', path: '/match/issuer' },
        claims: {
          label: 'Claims',
          type: 'textarea',
          required: true,
          mono: true,
          path: '/match/claims',
          placeholder: 'repository_id=123456\nevent_name=pull_request',
          hint: 'One per line. GitLab names them project_id and pipeline_source.',
        },
      }}
      command={({ principal_id, system, issuer, claims }) => [
        ['vt', 'orgs', 'trust-rules', 'create', principal_id, system],
        lines(claims || 'CLAIM=VALUE'),
        issuer ? ['--issuer', issuer] : [],
        ['--org', org],
      ]}
      run={({ principal_id, system, issuer, claims }, key) => {
        const provider = system === 'gitlab' ? 'gitlab' : 'github';
        const match = { provider, issuer: issuer || HOSTED_ISSUERS[provider], claims: parseClaims(claims) } as const;
        return send('post', '/v1/orgs/{org_id}/trust-rules', { org_id }, { body: { principal_id, match }, key });
      }}
    />
  );
}
