import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { Button, Command, Form, type Fields, type Values, type Words } from '../../ui';

interface StepProps {
  title: string;
  /** What the step does. */
  children: ComponentChildren;
}

function Step({ title, text, children }: StepProps & { text: ComponentChildren }) {
  return (
    <li class="card stack">
      <div>
        <h2>{title}</h2>
        <p class="muted">{text}</p>
      </div>
      {children}
    </li>
  );
}

interface RunProps<F extends Fields> extends StepProps {
  fields?: F;
  command: (values: Values<F>) => Words;
  /** A name that the user must type first. */
  confirm?: string;
  /** Calls the API and returns the text to print. */
  run: (values: Values<F>, key: string) => Promise<string>;
}

/** A step that runs its command through the API and prints the result. */
export function RunStep<const F extends Fields>({ title, children, run, ...form }: RunProps<F>) {
  const [output, setOutput] = useState<string>();
  async function submit(values: Values<F>, key: string) {
    setOutput(undefined);
    setOutput(await run(values, key));
  }
  return (
    <Step title={title} text={children}>
      <Form<F> {...form} submitLabel="Run" onSubmit={submit} />
      {output !== undefined && (
        <pre class="guide-output" role="status" aria-label={`Result: ${title}`} tabIndex={0}>
          {output}
        </pre>
      )}
    </Step>
  );
}

/** A step that another page of the console performs. */
export function LinkStep(props: StepProps & { command: Words; href: string; label: string }) {
  return (
    <Step title={props.title} text={props.children}>
      <Command words={props.command} />
      <div class="row end">
        <Button href={props.href}>{props.label}</Button>
      </div>
    </Step>
  );
}
