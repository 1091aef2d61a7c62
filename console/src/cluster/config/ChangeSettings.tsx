import { useQuery } from '@tanstack/preact-query';
import { useEffect, useState } from 'preact/hooks';
import { invalidField, send, type Schema } from '../../api';
import { Action, Loaded, type Field } from '../../ui';
import { checkPairs, parsePairs } from '../labels';
import { DESCRIPTIONS } from './descriptions';
import { Advice, COMMENT_FIELD, ConfigChanges } from './parts';
import { parseValue, valueText, withSettings, type Document, type Setting } from './settings';

type Config = Schema<'Config'>;

/** Validation counts against the rate limit of writes, so it waits for a pause in typing. */
const TYPING_PAUSE_MS = 500;

const validate = (document: Document) => send('post', '/v1/cluster/config/validate', {}, { body: { document } });

const violationsText = (violations: { path: string; message: string }[]) =>
  violations.map(({ path, message }) => `${path} ${message}`).join('; ');

/** Shows what the settings would change, or why the server would refuse them. */
function Verdict({ config, settings }: { config: Config; settings: Setting[] }) {
  const typed = JSON.stringify(settings);
  const [settled, setSettled] = useState(typed);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(typed), TYPING_PAUSE_MS);
    return () => clearTimeout(timer);
  }, [typed]);
  const verdict = useQuery({
    queryKey: ['/v1/cluster/config/validate', { revision: config.resource_version, settings: typed }],
    queryFn: () => validate(withSettings(config.document, settings)),
    enabled: typed === settled,
    placeholderData: (previous) => previous,
    refetchInterval: false,
  });
  return (
    <div class="stack" aria-live="polite">
      <Loaded query={verdict}>
        {({ valid, violations, advice, diff }) =>
          valid ? (
            <>
              <ConfigChanges changes={diff} />
              <Advice advice={advice} />
            </>
          ) : (
            <Advice advice={violations} />
          )
        }
      </Loaded>
    </div>
  );
}

/** The parts of an action that saves settings as a new revision. */
function saving(config: Config, read: (text: string) => Setting[]) {
  return {
    submitLabel: 'Save',
    preview: ({ value }: { value: string }) => <Verdict config={config} settings={read(value)} />,
    command: ({ value, comment }: { value: string; comment: string }) => [
      'vt',
      'config',
      'set',
      read(value).map((setting) => `${setting.path}=${valueText(setting.value)}`),
      '--if-revision',
      String(config.resource_version),
      comment && ['--comment', comment],
    ],
    run: async ({ value, comment }: { value: string; comment: string }, key: string) => {
      const document = withSettings(config.document, read(value));
      const { valid, violations } = await validate(document);
      if (!valid) throw invalidField('/value', `not saved: ${violationsText(violations)}`);
      const body = { document, comment: comment || null };
      return send('put', '/v1/cluster/config', {}, { body, key, ifMatch: config.resource_version });
    },
  };
}

export function ChangeSetting({ config, setting, fallback }: { config: Config; setting: Setting; fallback: unknown }) {
  const { path, value } = setting;
  const { text, values } = DESCRIPTIONS.get(path) ?? {};
  const hint = [text, values && `Values: ${values}`, `Default: ${JSON.stringify(fallback)}`].filter(Boolean).join('. ');
  const common = { label: 'Value', initial: valueText(value), hint };
  const field = (
    typeof value === 'boolean'
      ? { ...common, type: 'select', options: ['true', 'false'] }
      : Array.isArray(value)
        ? { ...common, type: 'textarea', rows: 3, hint: `A JSON list. ${common.hint}` }
        : { ...common, mono: true }
  ) satisfies Field;
  return (
    <Action
      small
      label="Change"
      title={`Change ${path}`}
      fields={{ value: field, comment: COMMENT_FIELD }}
      {...saving(config, (text) => [{ path, value: parseValue(text) }])}
    />
  );
}

/** Changes several keys in one revision, which keys that constrain each other may require. */
export function ChangeSettings({ config }: { config: Config }) {
  const { run, ...action } = saving(config, (text) =>
    Object.entries(parsePairs(text)).map(([path, value]) => ({ path, value: parseValue(value) })),
  );
  return (
    <Action
      label="Change several keys"
      fields={{
        value: {
          label: 'Keys',
          type: 'textarea',
          required: true,
          hint: 'One SECTION.KEY=VALUE per line. Write a list as JSON.',
          placeholder: 'detection.suspect_after_seconds=30\ndetection.offline_after_seconds=120',
        },
        comment: COMMENT_FIELD,
      }}
      {...action}
      run={(values, key) => {
        checkPairs('/value', values.value);
        return run(values, key);
      }}
    />
  );
}
