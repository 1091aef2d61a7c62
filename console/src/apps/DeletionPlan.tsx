import type { Schema } from '../api';
import { humanize, Loaded, Notice, type Loadable } from '../ui';

/** Lists what a cascading deletion removes. */
export function DeletionPlan({ plan }: { plan: Loadable<Schema<'DeletionPlan'>> }) {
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
          {steps
            .filter((step) => step.is_protected)
            .map(({ id, name }) => (
              <Notice key={id} tone="warn">{`${name} is protected. Remove its protection first.`}</Notice>
            ))}
        </>
      )}
    </Loaded>
  );
}
