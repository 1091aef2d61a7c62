import { useState } from 'preact/hooks';
import { useGet, useSession, type Schema } from '../api';
import { Button, capitalize, Copyable, humanize, Icon, Loaded, plural, Section } from '../ui';
import { Gaps } from './Gaps';
import { isComplete, problemHref } from './lists';

/** Some problems, such as a full disk, arise without an event. */
const POLL_MS = 15_000;
const SHOWN_AT_FIRST = 10;

export function Problems() {
  const { org } = useSession();
  const query = useGet('/v1/problems', {}, { query: { org_id: org?.org_id }, poll: POLL_MS });
  const [expanded, setExpanded] = useState(false);
  const count = query.data ? query.data.items.length + query.data.omitted : 0;
  if (count === 0 && isComplete(query)) {
    return (
      <div class="card all-clear good">
        <Icon name="check" />
        <div>
          <strong>No problems</strong>
          <p class="muted">Checked: {query.data?.checked.join('; ')}.</p>
        </div>
      </div>
    );
  }
  return (
    <Section title={count > 0 ? plural(count, 'problem') : 'Problems'}>
      <Loaded query={query}>
        {(data) => (
          <>
            <Gaps data={data} error={query.error} />
            {count > 0 && (
              <ul class="card problems">
                {(expanded ? data.items : data.items.slice(0, SHOWN_AT_FIRST)).map((problem, index) => (
                  <ProblemItem key={index} problem={problem} />
                ))}
              </ul>
            )}
            {!expanded && data.items.length > SHOWN_AT_FIRST && (
              <div class="row">
                <Button onClick={() => setExpanded(true)}>{`Show ${data.items.length - SHOWN_AT_FIRST} more`}</Button>
              </div>
            )}
          </>
        )}
      </Loaded>
    </Section>
  );
}

function ProblemItem({ problem }: { problem: Schema<'ActiveProblem'> }) {
  const { severity, target, summary, detail, fix } = problem;
  return (
    <li class={severity === 'error' ? 'bad' : 'warn'}>
      <span role="img" aria-label={capitalize(severity)}>
        <Icon name="alert" />
      </span>
      <div>
        {/* The summary of an environment's problem starts with its name. */}
        <h3>{target.kind === 'env' ? summary : capitalize(summary)}</h3>
        {detail && <p class="muted">{/^\w+$/.test(detail) ? humanize(detail) : capitalize(detail)}</p>}
        {fix.startsWith('vt ') ? <Copyable text={fix} label="Copy command" /> : <p class="muted">Fix: {fix}</p>}
      </div>
      <Button href={problemHref(problem)}>Details</Button>
    </li>
  );
}
