// The review of a plan, which precedes every deploy and rollback.
import { useState } from 'preact/hooks';
import { navigate } from 'wouter-preact/use-browser-location';
import { envFlags, envHref, hasCode, send, type EnvContext, type Schema } from '../../api';
import { MonthlyCost } from '../../billing/MonthlyCost';
import { ActionDialog, Command, humanize, Notice, plural, showDialog, type Words } from '../../ui';
import { envPath, useSecrets, type EnvProps } from '../context';

type Plan = Schema<'DeployPlan'>;
type Release = Pick<Schema<'Release'>, 'id' | 'number'>;

/** What to deploy. A rollback names the latest deploy, which it reverts. */
export type Source =
  | { kind: 'manifest'; manifest: string; image_ref: string | undefined }
  | { kind: 'release'; release: Release }
  | { kind: 'rollback'; release: Release; deploy_id: string };

/** Requests a plan, which changes nothing, and opens the dialog that applies it. */
export async function reviewPlan(context: EnvContext, source: Source) {
  const plan = await requestPlan(context, source);
  showDialog((close) => <PlanDialog context={context} source={source} initialPlan={plan} onClose={close} />);
}

function requestPlan(context: EnvContext, source: Source): Promise<Plan> {
  const body =
    source.kind === 'manifest'
      ? { manifest: source.manifest, image_ref: source.image_ref }
      : { release_id: source.release.id };
  return send('post', '/v1/orgs/{org_id}/envs/{env_id}/plan', envPath(context), { body });
}

async function releaseIdOf({ org, app }: EnvContext, source: Source, key: string): Promise<string> {
  if (source.kind !== 'manifest') return source.release.id;
  const { resource } = await send(
    'post',
    '/v1/orgs/{org_id}/apps/{app_id}/releases',
    { org_id: org.org_id, app_id: app.id },
    { body: { manifest: source.manifest, image_ref: source.image_ref }, key: `${key}.release` },
  );
  if (!resource) throw new Error('the release was created but cannot be read yet; try again');
  return resource.id;
}

const needsApproval = (source: Source, plan: Plan) => plan.approval_required && source.kind !== 'rollback';

async function applyPlan(context: EnvContext, source: Source, plan: Plan, dialogKey: string) {
  const key = `${dialogKey}.${plan.plan_hash.slice(-12)}`;
  const release_id = await releaseIdOf(context, source, key);
  const options = { body: { release_id, plan_hash: plan.plan_hash, allow_destructive: plan.destructive }, key };
  if (needsApproval(source, plan))
    return send('post', '/v1/orgs/{org_id}/envs/{env_id}/deploy-approvals', envPath(context), options);
  if (source.kind !== 'rollback')
    return send('post', '/v1/orgs/{org_id}/envs/{env_id}/deploys', envPath(context), options);
  const path = { org_id: context.org.org_id, deploy_id: source.deploy_id };
  return send('post', '/v1/orgs/{org_id}/deploys/{deploy_id}/rollbacks', path, options);
}

function describe(source: Source): { title: string; words: Words } {
  if (source.kind === 'manifest')
    return { title: 'Deploy', words: ['deploy', source.image_ref && ['--image', source.image_ref]] };
  const number = String(source.release.number);
  return source.kind === 'release'
    ? { title: `Deploy v${number}`, words: ['deploy', '--release', number] }
    : { title: `Roll back to v${number}`, words: ['rollback', '--to', number] };
}

interface Props extends EnvProps {
  source: Source;
  initialPlan: Plan;
  onClose: () => void;
}

function PlanDialog({ context, source, initialPlan, onClose }: Props) {
  const [plan, setPlan] = useState(initialPlan);
  const secretsUnconfirmed = useSecrets(context).data?.number === 0 && source.kind !== 'rollback';
  const { title, words } = describe(source);
  const review = needsApproval(source, plan);

  async function run({ noSecrets }: { noSecrets: boolean }, key: string) {
    if (secretsUnconfirmed && noSecrets) {
      const options = { body: {}, key: `${key}.secrets` };
      await send('post', '/v1/orgs/{org_id}/envs/{env_id}/secrets/confirm-none', envPath(context), options);
    }
    try {
      return await applyPlan(context, source, plan, key);
    } catch (error) {
      if (!hasCode(error, 'plan_stale')) throw error;
      const current = await requestPlan(context, source);
      setPlan(current);
      // Only different changes need another review.
      if (JSON.stringify(current.changes) !== JSON.stringify(plan.changes)) throw error;
      return applyPlan(context, source, current, key);
    }
  }

  return (
    <ActionDialog
      title={review ? 'Request approval' : title}
      submitLabel={review ? 'Request approval' : source.kind === 'rollback' ? 'Roll back' : 'Deploy'}
      wide
      description={<PlanChanges context={context} plan={plan} />}
      fields={{
        noSecrets: {
          type: 'checkbox',
          label: 'This environment needs no secrets',
          hint: 'Otherwise cancel and set them first, so that the app does not start without them.',
          required: true,
          hidden: !secretsUnconfirmed,
        },
      }}
      preview={() =>
        secretsUnconfirmed && <Command words={['vt', 'secrets', 'confirm', '--none', envFlags(context)]} />
      }
      confirm={plan.destructive || context.env.protected ? context.env.name : undefined}
      command={() => ['vt', words, plan.destructive && '--allow-destructive', envFlags(context)]}
      run={run}
      onDone={({ resource }) =>
        navigate(envHref(context, review ? '/deploys' : resource ? `/deploys/${resource.id}` : ''))
      }
      onClose={onClose}
    />
  );
}

const SIGNS = { create: '+', update: '~', delete: '-', same: '=' };
const CLASSES = { create: 'added', update: 'same', delete: 'removed', same: 'muted' };

function PlanChanges({ context: { app, env }, plan }: EnvProps & { plan: Plan }) {
  const count = plan.changes.filter(({ op }) => op !== 'same').length;
  return (
    <div class="stack tight">
      <p>{`Plan for ${app.name} / ${env.name}: ${count > 0 ? plural(count, 'change') : 'no changes'}.`}</p>
      <div class="diff plan">
        {plan.changes.map(({ op, kind, name, summary, destructive }) => (
          <div key={`${kind} ${name}`} class={destructive ? 'removed' : CLASSES[op]}>
            {`${SIGNS[op]} ${humanize(kind)} ${name}${summary && `: ${summary}`}${destructive ? ' (destructive)' : ''}`}
          </div>
        ))}
      </div>
      {plan.reservation_change && <MonthlyCost change={plan.reservation_change} />}
      {plan.destructive && <Notice tone="warn">This plan contains destructive changes.</Notice>}
      {plan.warnings?.map((warning) => (
        <Notice key={warning} tone="warn">
          {`Warning: ${warning}.`}
        </Notice>
      ))}
    </div>
  );
}
