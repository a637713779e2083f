// Firefox, and the engine of Safari, with the few verbs that the tests of all browsers need:
// `goto(url)`, `run(function, ...arguments)` in the page, and `close()`.

import { spawn } from 'node:child_process';
import { createServer } from 'node:net';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import puppeteer from 'puppeteer-core';

const { FIREFOX, WEBKIT } = process.env;

/**
 * A page in one of them.
 *
 * @typedef {object} Driven
 * @property {(url: string) => Promise<unknown>} goto
 * @property {(told: (...given: any[]) => unknown, ...given: unknown[]) => Promise<any>} run
 * @property {() => Promise<void>} close
 */

/** Each browser: why it is left out if the machine does not have it, and how it is started. */
export const OTHERS = {
  Firefox: { skip: FIREFOX ? false : 'Firefox is not there', launch: firefox },
  WebKit: { skip: WEBKIT ? false : 'WebKit is not there', launch: webkit },
};

/** @returns {Promise<Driven>} */
async function firefox() {
  // As root it refuses a home folder of another user, which a container of GitHub has.
  const home = await mkdtemp(join(tmpdir(), 'raft-firefox-'));
  // The window has the size: older releases cannot emulate a viewport.
  const browser = await puppeteer.launch({
    browser: 'firefox',
    executablePath: FIREFOX,
    env: { ...process.env, HOME: home },
    headless: true,
    defaultViewport: null,
    args: ['--width=1366', '--height=735'],
  });
  const page = await browser.newPage();
  return {
    goto: (url) => page.goto(url, { waitUntil: 'load' }),
    run: async (told, ...given) => page.evaluate(told, ...given),
    async close() {
      await browser.close();
      await rm(home, { recursive: true, force: true, maxRetries: 3 });
    },
  };
}

/**
 * WebKitGTK's browser on a virtual screen, driven by plain WebDriver.
 *
 * @returns {Promise<Driven>}
 */
async function webkit() {
  const home = await mkdtemp(join(tmpdir(), 'raft-webkit-'));
  const screen = spawn('Xvfb', ['-displayfd', '3', '-screen', '0', '1366x768x24', '-nolisten', 'tcp'], {
    stdio: ['ignore', 'ignore', 'ignore', 'pipe'],
  });
  const display = await new Promise((told) => screen.stdio[3]?.once('data', (text) => told(String(text).trim())));
  const port = await freePort();
  // As root its sandbox cannot start.
  const root = process.getuid?.() === 0 ? { WEBKIT_DISABLE_SANDBOX_THIS_IS_DANGEROUS: '1' } : {};
  const driver = spawn('WebKitWebDriver', [`--port=${port}`], {
    stdio: 'ignore',
    env: { ...process.env, ...root, DISPLAY: `:${display}`, HOME: home, XDG_RUNTIME_DIR: home },
  });
  /** @type {(method: string, path: string, body?: object) => Promise<any>} */
  const ask = async (method, path, body) => {
    const answer = await fetch(`http://127.0.0.1:${port}${path}`, { method, body: body && JSON.stringify(body) });
    const { value } = await answer.json();
    if (!answer.ok) throw new Error(`${method} ${path}: ${value.message}`);
    return value;
  };
  await untilItAnswers(() => ask('GET', '/status'));
  const options = { binary: WEBKIT, args: ['--automation'] };
  const session = await ask('POST', '/session', { capabilities: { alwaysMatch: { 'webkitgtk:browserOptions': options } } });
  const path = `/session/${session.sessionId}`;
  return {
    goto: (url) => ask('POST', `${path}/url`, { url }),
    async run(told, ...args) {
      const script = `const done = arguments[arguments.length - 1];
        Promise.resolve((${told})(...Array.from(arguments).slice(0, -1))).then((value) => done({ value }), (why) => done({ why: String(why) }));`;
      const { value, why } = await ask('POST', `${path}/execute/async`, { script, args });
      if (why) throw new Error(why);
      return value;
    },
    async close() {
      await ask('DELETE', path).catch(() => {});
      driver.kill();
      screen.kill();
      await rm(home, { recursive: true, force: true });
    },
  };
}

/** @param {() => Promise<unknown>} ask */
async function untilItAnswers(ask) {
  for (let tries = 0; ; tries += 1) {
    try {
      return await ask();
    } catch (why) {
      if (100 <= tries) throw why;
      await new Promise((again) => setTimeout(again, 100));
    }
  }
}

/** @returns {Promise<number>} */
function freePort() {
  return new Promise((told) => {
    const server = createServer().listen(0, '127.0.0.1', () => {
      const address = server.address();
      server.close(() => told(typeof address === 'object' && address ? address.port : 0));
    });
  });
}
