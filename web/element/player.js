// One player: its frame, and the calls and events of the message protocol. It lives until its element moves or gets another source.

import { VERSION, loadFrame } from './frame.js';
import { create } from './page.js';

/** @typedef {{ id: number, ask: string, with: string }} Request */
/** @typedef {{ request: Request, resolve: (value: any) => void, reject: (error: Error) => void }} Call */

export class Player {
  frame = create('iframe', { allow: 'clipboard-write' });
  /** True once it has shown its run. */
  isReady = false;
  isPlaying = false;
  /** The options that it has, or will have after its calls; none before it has an address. @type {Record<string, string> | undefined} */
  #options;
  /** @type {MessagePort | undefined} */
  #port;
  /** The calls without an answer, by their id. @type {Map<number, Call>} */
  #calls = new Map();
  #lastId = 0;
  /** The end of the wait for its frame. @type {AbortController | undefined} */
  #loading;

  /**
   * Loads the player. Calls wait until it has greeted.
   * @param {URL} url the playground and the run
   * @param {Record<string, string>} options
   * @param {string} progress the reader's, from an earlier player
   * @param {object} listener
   * @param {(name: string, detail: any) => void} listener.onEvent
   * @param {(message: string) => void} listener.onFailure
   * @param {() => void} listener.onReload is called if the frame loses its run, as it does to open a puzzle
   */
  load(url, options, progress, { onEvent, onFailure, onReload }) {
    this.#options = options;
    url.search = String(new URLSearchParams(options));

    this.#loading = new AbortController();
    loadFrame(this.frame, url, this.#loading.signal, (origin) => {
      if (this.#port) return onReload();

      // From now on both talk through a port that nobody else has.
      const { port1, port2 } = new MessageChannel();
      this.#port = port1;
      port1.onmessage = ({ data: { event, ...detail } }) => {
        if (event === 'leave') onReload();
        else if (event) onEvent(event, detail);
        else this.#settle(detail);
      };
      this.frame.contentWindow?.postMessage({ raftPlayground: VERSION, progress }, origin === 'null' ? '*' : origin, [port2]);
      for (const { request } of this.#calls.values()) port1.postMessage(request);
    }, onFailure);
  }

  /** @param {string} ask @param {unknown} [argument] @returns {Promise<any>} */
  ask(ask, argument = '') {
    this.#lastId += 1;
    const request = { id: this.#lastId, ask, with: String(argument) };
    this.#port?.postMessage(request);
    return new Promise((resolve, reject) => this.#calls.set(request.id, { request, resolve, reject }));
  }

  /** @param {{ id: number, value?: unknown, error?: string }} response */
  #settle({ id, value, error }) {
    const call = this.#calls.get(id);
    this.#calls.delete(id);
    if (error) call?.reject(new Error(error));
    else call?.resolve(value);
  }

  /** Sends the options that have changed, and returns those calls. @param {Record<string, string>} options */
  setOptions(options) {
    const old = this.#options;
    if (!old) return [];
    this.#options = options;
    const changed = Object.keys({ ...old, ...options }).filter((name) => old[name] !== options[name]);
    return changed.map((name) => (name in options ? this.ask('set', `${name}=${options[name]}`) : this.ask('unset', name)));
  }

  /** Rejects the calls that have no answer. @param {string} error */
  rejectCalls(error) {
    for (const id of this.#calls.keys()) this.#settle({ id, error });
  }

  /** Removes the frame. The calls without an answer wait for the next one. */
  unload() {
    this.#loading?.abort();
    if (this.#port) this.#port.onmessage = null;
    this.frame.remove();
    this.#port = this.#options = undefined;
    this.isReady = this.isPlaying = false;
  }
}
