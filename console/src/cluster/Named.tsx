import type { ComponentChildren } from 'preact';
import { useParams } from 'wouter-preact';
import { Button, Empty, Loaded, Page, type Loadable, type PageLink } from '../ui';

/** Returns the `:name` of the route as the filter of a list. */
export function useNameFilter() {
  return { name: useParams<{ name: string }>().name };
}

interface Props<T> {
  /** A list that is filtered by {@link useNameFilter}. */
  query: Loadable<T[]>;
  noun: string;
  parent: PageLink;
  children: (resource: T) => ComponentChildren;
}

/** Renders the page of the resource that the URL names, or reports that it does not exist. */
export function Named<T>({ query, noun, parent, children }: Props<T>) {
  const { name } = useNameFilter();
  return (
    <Loaded query={query}>
      {([resource]) =>
        resource ? (
          children(resource)
        ) : (
          <Page title={name} crumbs={[parent]}>
            <Empty
              icon="search"
              title={`${noun} not found`}
              action={<Button href={parent.href}>{parent.label}</Button>}
            >
              It may have been renamed or deleted.
            </Empty>
          </Page>
        )
      }
    </Loaded>
  );
}
