import type { components, paths } from './schema';

/** A schema of the OpenAPI document by name, such as `Schema<'App'>`. */
export type Schema<Name extends keyof components['schemas']> = components['schemas'][Name];

export type Method = 'get' | 'post' | 'put' | 'patch' | 'delete';

/** The paths that support a method. */
export type PathOf<M extends Method> = {
  [P in keyof paths]: paths[P] extends Record<M, { responses: unknown }> ? P : never;
}[keyof paths];

type Operation<M extends Method, P extends keyof paths> = paths[P][M];
type Json<T> = T extends { content: { 'application/json': infer Content } } ? Content : never;
type Placeholders<P> = P extends `${string}{${infer Name}}${infer Rest}` ? Name | Placeholders<Rest> : never;

export type PathParams<P> = Record<Placeholders<P>, string>;

export type Body<M extends Method, P extends keyof paths> =
  Operation<M, P> extends { requestBody?: infer Request } ? Json<NonNullable<Request>> : never;

export type Result<M extends Method, P extends keyof paths> =
  Operation<M, P> extends { responses: infer Responses } ? Json<Responses[keyof Responses & (200 | 201 | 202)]> : never;

/** The paths that return a list. */
export type ListPath = {
  [P in PathOf<'get'>]: Result<'get', P> extends { items: unknown[] } ? P : never;
}[PathOf<'get'>];

export type Item<P extends ListPath> = Result<'get', P> extends { items: (infer Element)[] } ? Element : never;

/** Query parameters. Most are declared by the server's endpoints and not by the fragments, so they have no generated types. */
export type Query = Record<string, string | number | boolean | readonly string[] | undefined>;
