import { navigate } from 'wouter-preact/use-browser-location';
import { envHref, send, useList, useSession, type Schema } from '../../api';
import { Action, Section, Status, Table, Time } from '../../ui';
import { envPath, type EnvProps } from '../context';
import { ReleaseLink } from '../parts';

/** The latest requests to deploy that needed a second person. */
export function Approvals({ context }: EnvProps) {
  const approvals = useList('/v1/orgs/{org_id}/envs/{env_id}/deploy-approvals', envPath(context), {
    query: { order: 'desc' },
    max: 50,
  });
  const shown = approvals.data?.filter(({ status }, index) => index < 3 || status === 'pending');
  if (!shown?.length) return null;
  return (
    <Section title="Approvals" description="A deploy starts when an admin other than its requester approves it.">
      <Table
        label="Approvals"
        rows={{ data: shown, error: approvals.error }}
        rowKey={({ id }) => id}
        columns={[
          {
            header: 'Release',
            cell: ({ request }) => <ReleaseLink context={context} id={request.deploy.release_id} />,
          },
          { header: 'Status', cell: ({ status }) => <Status value={status} /> },
          { header: 'Requested by', cell: ({ request }) => request.by.name },
          { header: 'Requested', cell: ({ created_at }) => <Time value={created_at} /> },
          {
            header: 'Decision',
            cell: (approval) =>
              approval.status === 'pending' ? (
                <Decide context={context} approval={approval} />
              ) : (
                [approval.decided_by?.name, approval.reason].filter(Boolean).join(': ')
              ),
          },
        ]}
      />
    </Section>
  );
}

function Decide({ context, approval: { id, org_id, request } }: EnvProps & { approval: Schema<'DeployApproval'> }) {
  const own = useSession().caller.actor_id === request.by.id;
  const verbs: ('approve' | 'override')[] = own ? [] : ['approve'];
  // An admin who issued a service principal's credential cannot approve its request.
  if (own || request.by.id.startsWith('sp_')) verbs.push('override');
  const decide = (verb: 'approve' | 'override' | 'reject', reason: string, key: string) =>
    send(
      'post',
      `/v1/orgs/{org_id}/deploy-approvals/{deploy_approval_id}/${verb}`,
      { org_id, deploy_approval_id: id },
      { body: { reason: reason || undefined }, key },
    );
  return (
    <div class="row">
      {verbs.map((verb) => (
        <Action
          key={verb}
          small
          wide
          needs="admin"
          label={verb === 'override' ? 'Override' : 'Approve'}
          danger={verb === 'override'}
          description={
            verb === 'override' ? 'This deploys without approval and raises an alert.' : 'This starts the deploy.'
          }
          fields={{ reason: { label: 'Reason', required: verb === 'override' } }}
          preview={() => (
            <div class="diff plan">
              {request.changes.map((line) => (
                <div key={line} class="same">
                  {line}
                </div>
              ))}
            </div>
          )}
          run={({ reason }, key) => decide(verb, reason, key)}
          onDone={({ resource }) => resource?.deploy_id && navigate(envHref(context, `/deploys/${resource.deploy_id}`))}
        />
      ))}
      <Action
        small
        needs={own ? undefined : 'admin'}
        label={own ? 'Withdraw' : 'Reject'}
        fields={{ reason: { label: 'Reason' } }}
        run={({ reason }, key) => decide('reject', reason, key)}
      />
    </div>
  );
}
