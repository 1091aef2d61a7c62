import { useState } from 'preact/hooks';
import type { Schema } from '../../api';
import { Button, Dialog, ErrorNotice, showDialog } from '../../ui';
import { useDeploys, useRelease, type EnvProps } from '../context';
import { previousReleaseId } from '../health';
import { reviewPlan, type Source } from './plan';

interface Props extends EnvProps {
  label: string;
  source: Source | undefined;
  small?: boolean;
  disabled?: string | false;
}

function PlanButton({ context, label, source, small, disabled }: Props) {
  const [busy, setBusy] = useState(false);
  function open() {
    if (!source) return;
    setBusy(true);
    void reviewPlan(context, source)
      .catch((error: unknown) =>
        showDialog((close) => (
          <Dialog title={label} onClose={close}>
            <ErrorNotice error={error} />
          </Dialog>
        )),
      )
      .finally(() => setBusy(false));
  }
  return (
    <Button small={small} needs="developer" disabled={disabled || busy || !source} onClick={open}>
      {label}
    </Button>
  );
}

/** Rolls back to the previous release that was deployed successfully. */
export function RollBack({ context }: EnvProps) {
  const deploys = useDeploys(context).data;
  const releaseId = previousReleaseId(deploys ?? []);
  const release = useRelease(context, releaseId).data;
  const latest = deploys?.[0];
  return (
    <PlanButton
      context={context}
      label="Roll back"
      source={release && latest && { kind: 'rollback', release, deploy_id: latest.id }}
      disabled={deploys !== undefined && !releaseId && 'No earlier release was deployed successfully'}
    />
  );
}

/** Deploys an existing release; as a rollback if it ran in this environment before and is older than the current one. */
export function DeployRelease({
  context,
  release,
  small,
}: EnvProps & { release: Schema<'ReleaseSummary'>; small?: boolean }) {
  const deploys = useDeploys(context).data ?? [];
  const latest = deploys[0];
  const current = useRelease(context, latest?.release_id).data;
  const ranBefore = deploys.some(({ release_id, status }) => release_id === release.id && status === 'succeeded');
  const source: Source =
    latest && current && ranBefore && release.number < current.number
      ? { kind: 'rollback', release, deploy_id: latest.id }
      : { kind: 'release', release };
  const label = `${source.kind === 'rollback' ? 'Roll back to' : 'Deploy'} v${release.number}`;
  return <PlanButton context={context} label={label} source={source} small={small} />;
}
