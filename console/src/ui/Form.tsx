import type { ComponentChildren } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { Words } from '../lib/shell';
import { Button } from './Button';
import { Command } from './Command';
import { ErrorNotice } from './Feedback';
import { FieldInput } from './FieldInput';
import { initialValue, placeErrors, type Fields, type PlacedErrors, type Value, type Values } from './fields';

export interface FormProps<F extends Fields> {
  fields?: F;
  /** Returns the names of the fields that do not apply to the current values. */
  hide?: (values: Values<F>) => (keyof F | false)[];
  /** Further controls beside the fields, which change the fields' values. */
  aside?: (values: Values<F>, set: (name: keyof F & string, value: Value) => void) => ComponentChildren;
  /** Shows what will change. */
  preview?: (values: Values<F>) => ComponentChildren;
  /** The equivalent command line, starting with `vt`. It must not contain a secret. */
  command?: (values: Values<F>) => Words;
  /** A name that the user must type to confirm a destructive action. */
  confirm?: string;
  danger?: boolean;
  submitLabel: string;
  /** Performs the action. `key` is the idempotency key; it stays the same until the action succeeds. */
  onSubmit: (values: Values<F>, key: string) => Promise<unknown>;
  onCancel?: () => void;
}

/** A form that keeps its content after an error and shows the error at the field that caused it. */
export function Form<const F extends Fields>(props: FormProps<F>) {
  const { hide, aside, preview, command, confirm, danger, submitLabel, onSubmit, onCancel } = props;
  const fields: Fields = props.fields ?? {};
  const [edits, setEdits] = useState<Record<string, Value>>({});
  const [typedName, setTypedName] = useState('');
  const [key, setKey] = useState(() => crypto.randomUUID());
  const [busy, setBusy] = useState(false);
  const [errors, setErrors] = useState<PlacedErrors>({ byField: {} });
  const form = useRef<HTMLFormElement>(null);

  const entries = Object.entries(fields).map(([name, field]) => ({
    name,
    field,
    value: edits[name] ?? initialValue(field),
  }));
  const values = Object.fromEntries(entries.map(({ name, value }) => [name, value])) as Values<F>;
  const hidden = hide?.(values) ?? [];
  const visible = entries.filter(({ name, field }) => !field.hidden && !hidden.includes(name));
  const confirmed = confirm === undefined || typedName.trim() === confirm;

  useEffect(() => form.current?.querySelector<HTMLElement>('[aria-invalid=true]')?.focus(), [errors]);

  async function submit() {
    if (busy || !confirmed) return;
    setBusy(true);
    setErrors({ byField: {} });
    try {
      await onSubmit(values, key);
      setKey(crypto.randomUUID());
    } catch (error) {
      setErrors(placeErrors(Object.fromEntries(visible.map(({ name, field }) => [name, field])), error));
    } finally {
      setBusy(false);
    }
  }

  const set = (name: string, value: Value) => setEdits((previous) => ({ ...previous, [name]: value }));
  const inputs = visible.map((entry) => (
    <FieldInput
      key={entry.name}
      {...entry}
      error={errors.byField[entry.name]}
      onChange={(value) => set(entry.name, value)}
    />
  ));

  return (
    <form
      ref={form}
      class="stack"
      aria-busy={busy}
      onSubmit={(event) => {
        event.preventDefault();
        event.stopPropagation();
        void submit();
      }}
    >
      {aside ? (
        <div class="form-columns">
          <div class="stack">{aside(values, set)}</div>
          <div class="stack">{inputs}</div>
        </div>
      ) : (
        inputs
      )}
      {preview?.(values)}
      {confirm !== undefined && (
        <FieldInput
          name="confirmation"
          field={{ label: `Type ${confirm} to confirm`, mono: true }}
          value={typedName}
          error={undefined}
          onChange={(value) => setTypedName(String(value))}
        />
      )}
      {command && <Command words={command(values)} />}
      {errors.general !== undefined && <ErrorNotice error={errors.general} />}
      <div class="row end form-buttons">
        {onCancel && <Button onClick={onCancel}>Cancel</Button>}
        <Button submit variant={danger || confirm !== undefined ? 'danger' : 'primary'} disabled={busy || !confirmed}>
          {submitLabel}
        </Button>
      </div>
    </form>
  );
}
