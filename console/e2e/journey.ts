// An operator and a developer use a new installation through the console. e2e/console.sh starts this.
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { launchBrowser, openPage, settle } from './browser';
import { server, shellStep } from './installation';
import { inspect, SCREENSHOTS, step, violations } from './report';
import { appPages, createProject, deployImage, launchApp, readLiveLogs, rollBack } from './steps/apps';
import {
  allowShellForDevelopers,
  changeAndRollBackConfiguration,
  clusterPages,
  createVm,
  inviteUser,
  openStoreForm,
} from './steps/cluster';
import { acceptInvitation, approveCliLogin, firstRun } from './steps/entry';
import { runFullScreenProgram, runInBrowserCli, useVmConsole } from './steps/terminal';

const ORG = 'dev';
const PROJECT = 'shop';
const APP = 'hello';
const OPERATOR = { email: 'owner@example.com', password: 'correct horse battery' };
const DEVELOPER = { email: 'developer@example.com', password: 'another long password' };

const image = (version: number) => `${new URL(server).host}/${ORG}/hello:${version}`;

const browser = await launchBrowser();
const { page: operator, errors: operatorErrors } = await openPage(browser, server);
const { page: developer, errors: developerErrors } = await openPage(browser, server);

async function inspectAll(page: Page, prefix: string, paths: string[]) {
  for (const path of paths) {
    await page.goto(path);
    await inspect(page, prefix + path.replaceAll('/', '-'));
  }
}

async function setUp() {
  await step('first run', operator, async () => {
    await operator.goto('/');
    await inspect(operator, 'first-run');
    await firstRun(operator, OPERATOR, ORG);
    await inspect(operator, 'empty-overview');
    if (SCREENSHOTS) await inspectAll(operator, 'empty', [`/orgs/${ORG}/apps`, ...clusterPages(ORG)]);
  });
  await step('device approval', operator, () => approveCliLogin(operator));
  const joined = shellStep('join');
  const invited = step('invitation', developer, async () => {
    await createProject(operator, { org: ORG, name: PROJECT });
    await allowShellForDevelopers(operator, ORG);
    await developer.goto(await inviteUser(operator, { email: DEVELOPER.email, org: ORG, role: 'developer' }));
    await inspect(developer, 'invitation');
    await acceptInvitation(developer, DEVELOPER);
  });
  await Promise.all([joined, invited]);
}

async function restartServer() {
  await operator.goto(`/orgs/${ORG}/projects`);
  await settle(operator);
  const banner = operator.getByText('Connection lost');
  await shellStep('stop_server');
  await banner.waitFor();
  await shellStep('start_server');
  await banner.waitFor({ state: 'detached' });
  await shellStep('create_project');
  await operator.getByRole('cell', { name: 'made-elsewhere', exact: true }).waitFor();
}

async function asDeveloper() {
  const overview = await step('launch', developer, () =>
    launchApp(developer, { org: ORG, name: APP, image: image(1), port: 8080, memory: '128Mi' }),
  );
  await step('live logs', developer, () => readLiveLogs(developer, /hello version 1 listens/));
  await step('shell', developer, async () => {
    await developer.goto(overview);
    await developer.getByRole('link', { name: /shell/i }).first().click();
    await runFullScreenProgram(developer);
    await inspect(developer, 'shell');
  });
  await step('server restart', operator, restartServer);
  await step('vt status in the browser', developer, async () => {
    await developer.goto('/terminal/cli');
    await runInBrowserCli(
      developer,
      `vt status --org ${ORG} --project ${PROJECT} --app ${APP} --env prod`,
      /web\s+1\s+1/,
    );
    await inspect(developer, 'cli');
  });
  await step('deploy and roll back', developer, async () => {
    await developer.goto(overview);
    await deployImage(developer, { image: image(2) });
    await inspect(developer, 'deploy');
    await rollBack(developer);
  });
}

async function asOperator() {
  await step('VM and its console', operator, async () => {
    await createVm(operator, { name: 'machine', image: image(1) });
    await inspect(operator, 'vm');
    await operator.getByRole('link', { name: 'Console', exact: true }).click();
    await useVmConsole(operator);
  });
  await step('configuration', operator, () => changeAndRollBackConfiguration(operator));
  await step('backup store', operator, () => openStoreForm(operator));
  await step('every page', operator, () =>
    inspectAll(operator, 'full', [
      '/',
      ...appPages(ORG, APP, 'prod', PROJECT),
      ...clusterPages(ORG),
      '/cluster/nodes/node-1',
      '/terminal/guides',
    ]),
  );
}

try {
  await setUp();
  await asDeveloper();
  await asOperator();
  assert.deepEqual([...operatorErrors, ...developerErrors], [], 'errors in the browser');
  assert.deepEqual(violations, [], 'serious accessibility violations');
} finally {
  await browser.close();
}
