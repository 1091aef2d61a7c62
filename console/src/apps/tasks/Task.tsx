import { apiUrl, envFlags, send, useGet, type Schema } from '../../api';
import {
  Action,
  Command,
  formatDuration,
  humanize,
  KeyValues,
  Loaded,
  LogView,
  Section,
  shellLine,
  shortId,
  Time,
} from '../../ui';
import { guarded, type EnvProps } from '../context';
import { ReleaseLink, State } from '../parts';

type Task = Schema<'Task'>;

export function commandOf({ command, process_type }: Task): string {
  return command.length > 0 ? shellLine(command) : `(command of ${process_type})`;
}

export function durationOf({ started_at, finished_at }: Task): string {
  return started_at && finished_at ? formatDuration((Date.parse(finished_at) - Date.parse(started_at)) / 1000) : '–';
}

export function Task({ context, id }: EnvProps & { id: string }) {
  const query = useGet('/v1/orgs/{org_id}/tasks/{task_id}', { org_id: context.org.org_id, task_id: id });
  return (
    <Loaded query={query}>
      {(task) => (
        <>
          <Section title={`Task ${shortId(id)}`} actions={<CancelTask context={context} task={task} />}>
            <KeyValues
              items={{
                Status: <State value={task.status} of={task} />,
                Command: <span class="mono">{commandOf(task)}</span>,
                'Exit code': task.exit_code,
                Kind: humanize(task.kind),
                Process: task.process_type,
                Release: <ReleaseLink context={context} id={task.release_id} />,
                Started: <Time value={task.started_at} />,
                Duration: durationOf(task),
                Reason: task.reason ?? undefined,
              }}
            />
          </Section>
          <Section title="Output">
            <TaskOutput context={context} id={id} />
          </Section>
        </>
      )}
    </Loaded>
  );
}

export function TaskOutput({ context, id }: EnvProps & { id: string }) {
  const path = { org_id: context.org.org_id, task_id: id };
  const url = apiUrl('/v1/orgs/{org_id}/tasks/{task_id}/output/stream', path, { follow: true });
  return (
    <div class="stack tight task-output">
      <LogView url={url} name={id} />
      <Command words={['vt', 'tasks', 'logs', id, '--follow', envFlags(context)]} />
    </div>
  );
}

export function CancelTask({ context, task, small }: EnvProps & { task: Task; small?: boolean }) {
  if (task.status !== 'pending' && task.status !== 'running') return null;
  const path = { org_id: task.org_id, task_id: task.id };
  return (
    <Action
      label="Cancel task"
      small={small}
      danger
      needs={guarded(context, 'exec')}
      description={`Stops ${commandOf(task)}.${task.deploy_id ? ' The deploy that waits for it fails.' : ''}`}
      command={() => ['vt', 'tasks', 'cancel', task.id, envFlags(context)]}
      run={(_, key) => send('post', '/v1/orgs/{org_id}/tasks/{task_id}/cancel', path, { body: {}, key })}
    />
  );
}
