import type { ComponentChildren } from 'preact';
import logo from '../shell/logo.svg';
import { useTitle } from '../ui';

interface Props {
  title: string;
  description?: ComponentChildren;
  footer?: ComponentChildren;
  children?: ComponentChildren;
}

/** The centred card of the pages that are shown without the shell. */
export function EntryPage({ title, description, footer, children }: Props) {
  useTitle(title);
  return (
    <main class="entry">
      <img src={logo} alt="vt" width={40} height={40} />
      <div class="card stack">
        <div>
          <h1>{title}</h1>
          {description && <p class="muted">{description}</p>}
        </div>
        {children}
      </div>
      {footer && <div class="muted">{footer}</div>}
    </main>
  );
}
