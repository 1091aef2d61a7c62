import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { Link, useLocation } from 'wouter-preact';

export interface PageLink {
  label: string;
  href: string;
}

interface Props {
  title: string;
  /** Shown beside the title, usually a status. */
  badge?: ComponentChildren;
  description?: ComponentChildren;
  /** The parent pages. */
  crumbs?: PageLink[];
  actions?: ComponentChildren;
  tabs?: PageLink[];
  children?: ComponentChildren;
}

export function useTitle(title: string) {
  useEffect(() => {
    document.title = `${title} · vt`;
  }, [title]);
}

/** The header and body of a page. */
export function Page({ title, badge, description, crumbs, actions, tabs, children }: Props) {
  useTitle(title);
  return (
    <div class="page">
      <header class="page-header">
        <div class="page-heading">
          {crumbs && (
            <nav class="crumbs" aria-label="Breadcrumb">
              {crumbs.map(({ label, href }) => (
                <Link key={href} href={href}>
                  {label}
                </Link>
              ))}
            </nav>
          )}
          <div class="row">
            <h1>{title}</h1>
            {badge}
          </div>
          {description && <div class="muted">{description}</div>}
        </div>
        {actions && <div class="row">{actions}</div>}
      </header>
      {tabs && <Tabs tabs={tabs} />}
      {children}
    </div>
  );
}

/** Returns the longest of the URLs that is the current location or one of its parents. */
export function useCurrentHref(hrefs: string[]): string | undefined {
  const [location] = useLocation();
  return hrefs.filter((href) => `${location}/`.startsWith(`${href}/`)).sort((a, b) => b.length - a.length)[0];
}

export function Tabs({ tabs }: { tabs: PageLink[] }) {
  const current = useCurrentHref(tabs.map((tab) => tab.href));
  const nav = useRef<HTMLElement>(null);
  useEffect(() => {
    nav.current?.querySelector('[aria-current]')?.scrollIntoView({ block: 'nearest', inline: 'center' });
  }, [current]);
  return (
    <nav ref={nav} class="tabs" aria-label="Sections">
      {tabs.map(({ label, href }) => (
        <Link key={href} href={href} aria-current={href === current ? 'page' : undefined}>
          {label}
        </Link>
      ))}
    </nav>
  );
}

interface SectionProps {
  title: string;
  description?: ComponentChildren;
  actions?: ComponentChildren;
  children?: ComponentChildren;
}

export function Section({ title, description, actions, children }: SectionProps) {
  return (
    <section class="section">
      <div class="section-header">
        <div>
          <h2>{title}</h2>
          {description && <div class="muted">{description}</div>}
        </div>
        {actions && <div class="row">{actions}</div>}
      </div>
      {children}
    </section>
  );
}
