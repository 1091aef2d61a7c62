// Steps of the browser journey for apps. All but the first two expect the page to show one of an environment's tabs.
import type { Locator, Page } from 'playwright-core';

/** A deploy pulls an image and boots a VM, possibly without hardware virtualization. */
const DEPLOY_TIMEOUT_MS = 360_000;

const TABS = [
  'deploys',
  'deploys/new',
  'releases',
  'logs',
  'metrics',
  'events',
  'routes',
  'secrets',
  'volumes',
  'tasks',
  'settings',
];

const button = (scope: Page | Locator, name: string) => scope.getByRole('button', { name, exact: true });
const field = (scope: Page | Locator, label: string) => scope.getByLabel(label, { exact: true });

/** Creates a project as an admin. A developer cannot launch an app in an org without one. */
export async function createProject(page: Page, { org, name }: { org: string; name: string }) {
  await page.goto(`/orgs/${org}/projects`);
  await button(page, 'Create project').click();
  const dialog = page.getByRole('dialog');
  await field(dialog, 'Name').fill(name);
  await button(dialog, 'Create project').click();
  await page.getByRole('cell', { name, exact: true }).waitFor();
}

export interface Launch {
  org: string;
  name: string;
  image: string;
  port: number;
  /** Defaults to the org's first project. */
  project?: string;
  /** Replaces the memory limit of the generated manifest, such as `128Mi`. */
  memory?: string;
}

/** Launches an app and waits until it is ready. Leaves the page on the environment's overview and returns its path. */
export async function launchApp(page: Page, { org, name, image, port, project, memory }: Launch): Promise<string> {
  await page.goto(`/orgs/${org}/apps`);
  await page.getByRole('link', { name: 'Launch app' }).click();
  await field(page, 'Image').fill(image);
  await field(page, 'App name').fill(name);
  await field(page, 'Port').fill(String(port));
  if (project) await field(page, 'Project').selectOption(project);
  await button(page, 'Continue').click();

  const manifest = field(page, 'vt.toml');
  await manifest.waitFor();
  if (memory) await manifest.fill((await manifest.inputValue()).replace(/^memory = .*/m, `memory = "${memory}"`));
  await button(page, 'Plan').click();
  await field(page, 'This environment needs no secrets').check();
  await applyPlan(page, 'Deploy');

  await openTab(page, 'Overview');
  await page.getByRole('table', { name: 'Instances' }).getByText('Ready', { exact: true }).first().waitFor();
  return new URL(page.url()).pathname;
}

export async function openTab(page: Page, name: string) {
  await page.getByRole('navigation', { name: 'Sections' }).getByRole('link', { name, exact: true }).click();
}

/** Opens the logs, waits until the stream is live and a line matches, and returns the visible lines. */
export async function readLiveLogs(page: Page, expected: string | RegExp): Promise<string> {
  await openTab(page, 'Logs');
  await page.getByText('Live', { exact: true }).waitFor();
  const log = page.getByRole('log');
  await log.getByText(expected).first().waitFor();
  return log.innerText();
}

/** Deploys another release and waits until it succeeds. With the same image, pass `vars` so that the release differs. */
export async function deployImage(page: Page, { image, vars }: { image: string; vars?: Record<string, string> }) {
  await page.getByRole('link', { name: 'New deploy' }).click();
  const manifest = field(page, 'vt.toml');
  await manifest.waitFor();
  await field(page, 'Image').fill(image);
  if (vars) {
    const lines = Object.entries(vars).map(([name, value]) => `${name} = ${JSON.stringify(value)}\n`);
    await manifest.fill(`${await manifest.inputValue()}\n[env.vars]\n${lines.join('')}`);
  }
  await button(page, 'Plan').click();
  await applyPlan(page, 'Deploy');
}

/** Rolls back to the previous release and waits until the rollback succeeds. */
export async function rollBack(page: Page) {
  await button(page, 'Roll back').click();
  await applyPlan(page, 'Roll back');
}

/** Submits the open plan and follows its progress. Throws with the page's explanation if the deploy fails. */
async function applyPlan(page: Page, action: 'Deploy' | 'Roll back') {
  const before = page.url();
  await button(page.getByRole('dialog'), action).click();
  await page.waitForURL((url) => url.href !== before && /\/deploys\/dep_/.test(url.pathname), { waitUntil: 'commit' });
  const outcome = page.getByText(new RegExp(`^The ${action === 'Deploy' ? 'deploy' : 'rollback'} (succeeded|failed)`));
  const text = await outcome.innerText({ timeout: DEPLOY_TIMEOUT_MS });
  if (!text.endsWith('succeeded.')) throw new Error(text);
}

/** Returns the paths of the area's pages whose URLs contain no ids. */
export function appPages(org: string, app: string, env: string, project = 'default'): string[] {
  const base = `/orgs/${org}/apps/${project}/${app}/${env}`;
  const orgPages = ['apps', 'apps/launch', 'projects', 'volumes', 'databases', 'running'].map(
    (page) => `/orgs/${org}/${page}`,
  );
  return [...orgPages, base, ...TABS.map((tab) => `${base}/${tab}`)];
}
