import { useLayoutEffect, useState } from 'preact/hooks';
import type { Schema } from '../api';
import { humanize, Loaded, Notice, type Loadable } from '../ui';

type Plan = Schema<'DeletionPlan'>;

export interface Confirmation {
  /** The request that deletes no more than the dialog shows. */
  body: { confirmed_ids: string[] };
  show: (plan: Plan | undefined) => void;
}

export function useConfirmation(): Confirmation {
  const [shown, show] = useState<Plan>();
  return { body: { confirmed_ids: shown?.steps.map(({ id }) => id) ?? [] }, show };
}

/** Lists what a cascading deletion removes. */
export function DeletionPlan({ plan, show }: { plan: Loadable<Plan>; show: Confirmation['show'] }) {
  useLayoutEffect(() => show(plan.data), [plan.data, show]);
  return (
    <Loaded query={plan}>
      {({ steps }) => (
        <>
          <ul aria-label="Resources to delete">
            {steps.map(({ id, kind, name, note }) => (
              <li key={id}>
                {kind === 'env' ? 'Environment' : humanize(kind)} <span class="mono">{name}</span>
                {note && <span class="muted"> ({note})</span>}
              </li>
            ))}
          </ul>
          {steps.map(
            ({ id, name, is_protected, obstacle }) =>
              obstacle && (
                <Notice key={id} tone="warn">
                  {is_protected
                    ? `${name} is protected. Remove its protection first.`
                    : `Cannot delete: ${obstacle.detail}. Run ${obstacle.hint} first.`}
                </Notice>
              ),
          )}
        </>
      )}
    </Loaded>
  );
}
