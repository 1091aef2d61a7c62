import { Link } from 'wouter-preact';
import { navigate } from 'wouter-preact/use-browser-location';
import { envFlags, envHref, invalidField, send, useList } from '../../api';
import { Action, Empty, humanize, Section, Status, Table, Time } from '../../ui';
import { envPath, guarded, useProcessTypes, type EnvProps } from '../context';
import { State } from '../parts';
import { splitCommand } from './argv';
import { CancelTask, commandOf, durationOf } from './Task';

const MAX_TASKS = 200;

export function Tasks({ context }: EnvProps) {
  const tasks = useList('/v1/orgs/{org_id}/envs/{env_id}/tasks', envPath(context), {
    query: { order: 'desc' },
    max: MAX_TASKS,
  });
  return (
    <>
      <Section title="Tasks" actions={<RunTask context={context} />}>
        <Table
          label="Tasks"
          rows={tasks}
          rowKey={(task) => task.id}
          search={(task) => `${commandOf(task)} ${task.status} ${task.kind}`}
          columns={[
            {
              header: 'Command',
              cell: (task) => (
                <Link class="mono address" href={envHref(context, `/tasks/${task.id}`)}>
                  {commandOf(task)}
                </Link>
              ),
            },
            { header: 'Status', cell: (task) => <State value={task.status} of={task} /> },
            { header: 'Kind', cell: (task) => humanize(task.kind) },
            { header: 'Created', cell: (task) => <Time value={task.created_at} /> },
            { header: 'Duration', cell: durationOf },
            { header: '', cell: (task) => <CancelTask small context={context} task={task} /> },
          ]}
          empty={
            <Empty icon="terminal" title="No tasks">
              A task runs one command, such as a migration, in a new instance of the current release.
            </Empty>
          }
        />
      </Section>
      <Schedules context={context} />
    </>
  );
}

function Schedules({ context }: EnvProps) {
  return (
    <Section title="Schedules">
      <Table
        label="Schedules"
        rows={useList('/v1/orgs/{org_id}/envs/{env_id}/schedules', envPath(context))}
        rowKey={(schedule) => schedule.id}
        columns={[
          { header: 'Process', cell: (schedule) => schedule.process_type },
          { header: 'Schedule', cell: ({ schedule }) => <span class="mono">{schedule}</span> },
          { header: 'Time zone', cell: ({ timezone }) => timezone ?? 'UTC' },
          { header: 'Next run', cell: (schedule) => <Time value={schedule.next_run_at} /> },
          { header: 'Last run', cell: ({ runs: [last] }) => (last ? <Status value={last.status} /> : '–') },
          { header: '', cell: (schedule) => <RunTask context={context} scheduled={schedule.process_type} /> },
        ]}
        empty={
          <Empty icon="clock" title="No schedules">
            To run a process periodically, give it a cron expression in vt.toml: <code>schedule = "0 3 * * *"</code>
          </Empty>
        }
      />
    </Section>
  );
}

/** Runs a command, or else the own command of the `scheduled` process. */
function RunTask({ context, scheduled }: EnvProps & { scheduled?: string }) {
  const processes = useProcessTypes(context);
  const hidden = scheduled !== undefined;
  return (
    <Action
      label={scheduled ? 'Run now' : 'Run task'}
      title={scheduled && `Run ${scheduled} now`}
      small={hidden}
      needs={guarded(context, 'exec')}
      disabled={processes.length === 0 && 'Deploy the app first'}
      fields={{
        command: {
          label: 'Command',
          required: true,
          mono: true,
          hidden,
          hint: "No shell runs it. For pipes and variables, use sh -c '…'.",
        },
        process_type: {
          label: 'Process',
          type: 'select',
          options: processes,
          initial: scheduled,
          hidden,
          hint: 'The task uses its image, resources and secrets.',
        },
        minutes: {
          label: 'Time limit in minutes',
          type: 'number',
          min: 1,
          max: 1440,
          placeholder: '60',
          hidden,
          path: '/timeout_seconds',
        },
        reason: { label: 'Reason', required: true, hidden: !context.env.protected, hint: 'Recorded in the audit log.' },
      }}
      command={({ command, process_type, minutes, reason }) => [
        [
          'vt',
          'run',
          '--process',
          process_type,
          minutes && ['--timeout', `${minutes}m`],
          reason && ['--reason', reason],
        ],
        envFlags(context),
        !scheduled && ['--', (command.trim() && splitCommand(command)) || 'COMMAND'],
      ]}
      run={async ({ command: line, process_type, minutes, reason }, key) => {
        const command = splitCommand(line);
        if (!command) throw invalidField('command', 'a quote is not closed');
        const body = {
          command,
          process_type,
          timeout_seconds: Number(minutes) * 60 || undefined,
          reason: reason || undefined,
        };
        return send('post', '/v1/orgs/{org_id}/envs/{env_id}/tasks', envPath(context), { body, key });
      }}
      onDone={({ resource }) => resource && navigate(envHref(context, `/tasks/${resource.id}`))}
    />
  );
}
